/**
 * Writes and reads {@code inputs.json}; the format is in {@code docs/internals/formats/inputs.md}.
 */
package org.farkas.replay.store;
