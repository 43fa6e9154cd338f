/** What a project run keeps on disk for the next one, and how it tells whether that still holds. */
package org.farkas.app.project.store;
