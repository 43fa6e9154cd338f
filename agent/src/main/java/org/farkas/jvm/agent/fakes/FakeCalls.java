package org.farkas.jvm.agent.fakes;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one method of a fake.
 *
 * @param fake the index of the step that made the fake
 * @param method its name and descriptor
 * @param firstStep the index of the step that called it first
 * @param arguments the string or boxed primitive that all calls passed in each place; else null
 * @param keys those of its calls, each once
 * @param answeredNull whether a call returned null instead of an object
 */
@NullMarked
public record FakeCalls(
    int fake,
    String method,
    int count,
    int firstStep,
    List<@Nullable Object> arguments,
    List<AnswerKey> keys,
    boolean answeredNull) {}
