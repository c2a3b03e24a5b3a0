package io.kay.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Caller;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Receive;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;

class BrowserSchemaTest {

    @ActorType
    abstract static class Door implements Actor<Door> {

        record Alarm() implements Message<Door> {}

        @FromBrowser
        record Open(int wide) implements Message<Door> {}

        @FromBrowser
        record Shut(@Caller String by) implements Message<Door> {}

        @Receive
        void alarm(Alarm alarm) {}

        @Receive
        void open(Open open) {}

        @Receive
        void shut(Shut shut) {}
    }

    private static BrowserSchema schema(List<? extends MessageCodec<?>> codecs) {
        return BrowserSchema.of(new MessageTypes(codecs));
    }

    @Test
    void aPageIsToldOfTheMessagesThatConcernIt() {
        BrowserSchema schema = schema(ActorTypeDefinitions.of(Door.class).handled());

        assertThat(schema.messages()).extracting(BrowserSchema.WireMessage::name)
                .containsExactly(Door.Open.class.getName(), Door.Shut.class.getName());
        assertThat(schema.messages()).extracting(BrowserSchema.WireMessage::tag).containsExactly((short) 1, (short) 2);
    }

    @Test
    void theHashChangesWithTheMessagesOfPagesOnly() {
        List<MessageCodec<?>> all = ActorTypeDefinitions.of(Door.class).handled();
        List<MessageCodec<?>> pages = all.stream().filter(codec -> codec.browser() != null).toList();

        assertThat(schema(pages).hash()).isEqualTo(schema(all).hash());
        assertThat(schema(pages.subList(0, 1)).hash()).isNotEqualTo(schema(all).hash());
    }
}
