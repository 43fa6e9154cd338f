/** Instruments the source that a suite includes, as another compiler has preprocessed it. */
package org.farkas.frontend.clang.suite;
