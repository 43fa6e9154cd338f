/** What plain C suites need to run on a board: the run-time, and memory for device registers. */
package org.farkas.emit.board;
