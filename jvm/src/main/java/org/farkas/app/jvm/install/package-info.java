/** {@code --install}: keeps the suites in the test folders of a project. */
package org.farkas.app.jvm.install;
