/** Languages, kinds of files, and data models. */
package org.farkas.source.language;
