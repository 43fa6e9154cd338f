/** The processors and the time of a project run: what runs next, and for how long. */
package org.farkas.job.queue;
