/** Helpers for writing JSON in a fixed layout and for reading required members. */
package org.farkas.base.json;
