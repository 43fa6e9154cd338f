/**
 * Makes firmware compile on this machine: vendor keywords, the target's assembly, and headers of
 * its toolchain. Macros do that where they can; otherwise a file is rewritten line for line, and
 * suites get a copy of it.
 */
package org.farkas.frontend.clang.dialect;
