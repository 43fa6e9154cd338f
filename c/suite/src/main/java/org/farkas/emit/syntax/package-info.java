/** C text: literals, names, declarators, and the helper functions in the resources. */
package org.farkas.emit.syntax;
