/** Links the other files of a program, and imports what only they declare. */
package org.farkas.frontend.clang.link;
