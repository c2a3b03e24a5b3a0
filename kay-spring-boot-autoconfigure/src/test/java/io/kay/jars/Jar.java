package io.kay.jars;

import io.kay.annotation.ActorType;

/** A type that no application of the tests finds, so that its stored instances do not fit. */
@ActorType
public class Jar {}
