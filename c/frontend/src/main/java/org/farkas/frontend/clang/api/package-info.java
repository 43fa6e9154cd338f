/**
 * Reads what the public headers of a C++ library let a caller do. Start at {@link
 * org.farkas.frontend.clang.api.InterfaceReader}.
 */
package org.farkas.frontend.clang.api;
