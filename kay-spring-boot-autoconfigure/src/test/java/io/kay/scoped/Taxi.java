package io.kay.scoped;

import org.springframework.context.annotation.Scope;

import io.kay.Actor;
import io.kay.annotation.ActorType;

@ActorType
@Scope("prototype")
@SuppressWarnings("kay") // the start must refuse it too
public abstract class Taxi implements Actor<Taxi> {}
