package org.farkas.emit.request;

import org.farkas.model.OracleVerdict;
import org.farkas.testcase.OracleBinding;

/**
 * An oracle's verdict on a test, which the emitted test asks for again.
 *
 * @param verdict what it said of the native run
 */
public record OracleCheck(OracleBinding oracle, OracleVerdict verdict) {}
