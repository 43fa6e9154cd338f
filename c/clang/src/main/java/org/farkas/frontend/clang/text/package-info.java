/** Tokens, lines and columns of original and preprocessed C text. */
package org.farkas.frontend.clang.text;
