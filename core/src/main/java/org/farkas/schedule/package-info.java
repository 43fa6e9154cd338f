/**
 * Shares the time and memory of one unit among its searches, in any language. Start at {@link
 * org.farkas.schedule.TimeSliceScheduler}.
 */
package org.farkas.schedule;
