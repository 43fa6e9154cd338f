/**
 * What {@code farkas diff} does in every language: it gets both versions, and collects and writes
 * the verdicts.
 */
package org.farkas.app.diff;
