/**
 * Connects C to the job pipeline, for criteria with targets and for paths. Start at {@link
 * org.farkas.app.generate.CSubject}.
 */
package org.farkas.app.generate;
