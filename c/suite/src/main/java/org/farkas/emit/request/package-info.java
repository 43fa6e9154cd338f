/** What an emitter is asked to write, and the files that it returns. */
package org.farkas.emit.request;
