/** Puts the inputs and effects of C and C++ tests into words, and contrasts them in the machine. */
package org.farkas.app.delivery.names;
