package io.kay.events.relay;

import java.util.Optional;

import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.annotation.ActorTrait;
import io.kay.events.stored.EventJson;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.StoredName;

/** A supervisor, as its tasks see it. */
@ActorTrait
public interface Supervising {

    /** A message for the application's handler, in a form that other versions of the application can read. */
    record Content(String type, @Hidden String json) {

        public static Content of(Object message, EventJson json) {
            return new Content(StoredName.of(message.getClass()), json.write(message));
        }
    }

    /**
     * Comes straight from an attempt. The answer is false if the task is no longer open, or a later attempt has reported.
     *
     * @param call the number of the attempt's call, which is greater for each later attempt
     */
    record Part(Id<Cancellable> task, long call, Content content) implements Question<Supervising, Boolean> {}

    /** The last message of a task. It has no content if a method without a result has succeeded. */
    record End(Id<Cancellable> task, Optional<Content> content) implements Message<Supervising> {}

    /**
     * An open task.
     *
     * @param task none in a test without the task's bean
     * @param call the greatest number that a part has had
     */
    record Entry(Id<Cancellable> task, String reference, long call) {}

    /** In the order in which they were started. */
    RecordList<Entry> kayTasks();
}
