/** Compiles and runs emitted suites before they are delivered. */
package org.farkas.replay.trial;
