/** Names and titles of tests, which say what the unit does and when. */
package org.farkas.criteria.names;
