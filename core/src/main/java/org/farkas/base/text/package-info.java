/** Reads C and C++ text where no compiler is at hand. */
package org.farkas.base.text;
