package org.example.badges.before;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

@ActorType
public class Pass {

    @Key private String holder;

    public void issue() {}
}
