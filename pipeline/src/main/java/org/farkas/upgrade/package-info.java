/**
 * Converts the output folders of earlier releases. No other package knows their formats, and only
 * the entry points of the program use this one. Start at {@link org.farkas.upgrade.Upgrade}.
 */
package org.farkas.upgrade;
