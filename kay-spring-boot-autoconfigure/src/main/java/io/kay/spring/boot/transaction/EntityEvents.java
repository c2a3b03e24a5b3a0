package io.kay.spring.boot.transaction;

import java.util.function.Consumer;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistrationException;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.DeleteContext;
import org.hibernate.event.spi.DeleteEvent;
import org.hibernate.event.spi.DeleteEventListener;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEvent;
import org.hibernate.event.spi.FlushEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.MergeContext;
import org.hibernate.event.spi.MergeEvent;
import org.hibernate.event.spi.MergeEventListener;
import org.hibernate.event.spi.PersistContext;
import org.hibernate.event.spi.PersistEvent;
import org.hibernate.event.spi.PersistEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Tells the {@link Entities} of the thread's transaction what Hibernate does. Any thread. */
record EntityEvents(ObjectProvider<EntityManagerFactory> factories) implements SmartInitializingSingleton,
        PersistEventListener, MergeEventListener, DeleteEventListener, LoadEventListener, PostLoadEventListener,
        FlushEventListener {

    @Override
    public void afterSingletonsInstantiated() {
        factories.stream(ObjectProvider.UNFILTERED).forEach(this::listenTo);
    }

    private void listenTo(EntityManagerFactory factory) {
        try {
            EventListenerRegistry events = factory.unwrap(SessionFactoryImplementor.class).getEventListenerRegistry();
            events.prependListeners(EventType.PERSIST, this);
            events.prependListeners(EventType.MERGE, this);
            events.prependListeners(EventType.DELETE, this);
            events.prependListeners(EventType.LOAD, this);
            events.appendListeners(EventType.POST_LOAD, this);
            events.appendListeners(EventType.FLUSH, this);
        } catch (EventListenerRegistrationException _) {
            // Another bean or context has the same factory, and listens already.
        } catch (PersistenceException _) {
            // The factory is not Hibernate's.
        }
    }

    private static void tell(Consumer<Entities> news) {
        Synchronizations run = Synchronizations.current();
        if (run != null && run.entities != null) {
            news.accept(run.entities);
        }
    }

    @Override
    public void onPersist(PersistEvent event) {
        tell(entities -> entities.requireTransaction(event.getSession(), "persist"));
    }

    @Override
    public void onPersist(PersistEvent cascaded, PersistContext context) {}

    @Override
    public void onMerge(MergeEvent event) {
        tell(entities -> {
            entities.requireTransaction(event.getSession(), "merge");
            entities.handedOver(event.getOriginal());
        });
    }

    @Override
    public void onMerge(MergeEvent cascaded, MergeContext context) {
        tell(entities -> entities.handedOver(cascaded.getOriginal()));
    }

    @Override
    public void onDelete(DeleteEvent event) {
        tell(entities -> {
            entities.requireTransaction(event.getSession(), "remove");
            entities.handedOver(event.getObject());
        });
    }

    @Override
    public void onDelete(DeleteEvent cascaded, DeleteContext context) {
        tell(entities -> entities.handedOver(cascaded.getObject()));
    }

    @Override
    public void onLoad(LoadEvent event, LoadType type) {
        if (GET.equals(type)) {
            EventSource session = event.getSession();
            tell(entities -> entities.finds(session,
                    session.getFactory().getMappingMetamodel().getEntityDescriptor(event.getEntityClassName()),
                    event.getEntityId()));
        }
    }

    @Override
    public void onPostLoad(PostLoadEvent event) {
        tell(entities -> entities.loaded(event.getSession(), event.getPersister(), event.getEntity()));
    }

    @Override
    public void onFlush(FlushEvent event) {
        tell(entities -> entities.flushed(event.getSession()));
    }
}
