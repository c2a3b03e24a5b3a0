package org.example.managers;

import java.util.ArrayList;
import java.util.List;

import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

@ActorType
class Purse {

    @Key private String name;
    private long cents = 100;
    private List<String> notes;

    public void book(long amount) {
        if (cents + amount < 0) {
            throw new RefusedException("Too little");
        }
        cents += amount;
    }

    public void note(String text) { notes.add(text); }

    public List<String> notes() {
        List<String> answer = new ArrayList<>();
        answer.addAll(notes);
        return answer;
    }

    public long cents() { return cents; }
}
