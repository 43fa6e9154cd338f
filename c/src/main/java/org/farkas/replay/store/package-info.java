/** Writes and reads {@code inputs.json}; the format is in {@code docs/formats/inputs.md}. */
package org.farkas.replay.store;
