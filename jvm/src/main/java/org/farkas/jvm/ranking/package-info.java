/** Tells the findings that are likely bugs from those that need an unusual test. */
package org.farkas.jvm.ranking;
