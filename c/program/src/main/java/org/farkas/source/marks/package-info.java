/** What the front end is asked to mark, and what it cannot mark. */
package org.farkas.source.marks;
