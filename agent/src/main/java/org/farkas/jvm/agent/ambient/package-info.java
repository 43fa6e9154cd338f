/** Tracks and varies what a run reads of the clock, the defaults and the random sources. */
package org.farkas.jvm.agent.ambient;
