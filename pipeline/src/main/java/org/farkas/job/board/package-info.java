/** Boards on which suites run, and the stored results of such runs. */
package org.farkas.job.board;
