/** Input objects as C declarations and initialisers, and comparisons of results. */
package org.farkas.emit.values;
