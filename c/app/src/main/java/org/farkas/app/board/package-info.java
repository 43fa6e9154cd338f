/** Builds plain C suites for a board, runs them there and reads their results. */
package org.farkas.app.board;
