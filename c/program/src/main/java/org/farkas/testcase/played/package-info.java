/** What a test does in place of interrupts, devices and other files. */
package org.farkas.testcase.played;
