/** What a file declares, and where compilers may differ, for comparing two versions. */
package org.farkas.frontend.clang.outline;
