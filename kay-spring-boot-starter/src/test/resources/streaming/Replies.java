package com.example;

import io.kay.events.KayTask;
import io.kay.events.supervision.Progress;
import org.springframework.stereotype.Component;

@Component
public record Replies(Model model) {

    @KayTask(name = "reply")
    void reply(Agent.Reply task, Progress<Agent> progress) {
        progress.send(agent -> agent.add("begin", ""));
        model.words(task.prompt()).forEach(word -> progress.send(agent -> agent.add("word", word)));
    }
}
