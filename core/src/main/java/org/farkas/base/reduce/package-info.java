/** The search for a smaller test, in any language. */
package org.farkas.base.reduce;
