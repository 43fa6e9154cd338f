/** What a C or C++ file declares, defines and needs. */
package org.farkas.frontend.scan;
