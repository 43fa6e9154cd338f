/** The entry functions that are added to a file, and the calls that prepare their state. */
package org.farkas.source.entries;
