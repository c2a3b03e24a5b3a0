package io.kay.internal.dispatch;

import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorTrait;

/** One message for each way in which a handler of a {@link Specimen} reaches its state. */
@ActorTrait
interface Examined {

    record Few(long value) implements Message<Examined> {}

    record Many(long value) implements Message<Examined> {}

    record Numbers(long value) implements Message<Examined> {}

    record PassedOn(long value) implements Message<Examined> {}

    record FewAndHidden(long value) implements Message<Examined> {}

    record OnlyHidden(long value) implements Message<Examined> {}

    record ReadManyAndHidden(long value) implements Message<Examined> {}

    record Refused(long value) implements Question<Examined, Long> {}

    record Show() implements Question<Examined, String> {}
}
