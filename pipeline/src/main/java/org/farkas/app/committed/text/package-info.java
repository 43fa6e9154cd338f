/**
 * Test files as people edit them: split into declarations, compared and merged without a compiler.
 */
package org.farkas.app.committed.text;
