/**
 * What a front end says of the user's source, free of any one language's parser: types with their
 * memory layout, functions and file-scope variables. Its decisions and conditions are types of
 * {@code model}.
 */
package org.farkas.source;
