/** What follows from the IR of a whole, linked program. */
package org.farkas.cfg.linked;
