/** Access to libclang's syntax trees and types. */
package org.farkas.frontend.clang.ast;
