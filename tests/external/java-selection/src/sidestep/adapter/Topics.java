package sidestep.adapter;

import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.TreeMap;

/** Refreshes and shows the publish infos of the producer. */
final class Topics {
    private final Client client;
    private final Outcomes outcomes;
    private final Routes routes;

    Topics(Client client, Outcomes outcomes) throws ReflectiveOperationException {
        this.client = client;
        this.outcomes = outcomes;
        routes = new Routes(client);
    }

    /** The publish info of a topic. If there is none, creates an empty one, as a send does. */
    Object publishInfo(String topic) {
        return client.publishInfos.computeIfAbsent(
                topic, t -> Reflect.create(client.newPublishInfo));
    }

    ThreadLocal<Integer> counter(Object publishInfo) {
        return value(Reflect.call(client.publishedCounter, publishInfo));
    }

    /** The thread-local variable that holds the value of a counter. */
    @SuppressWarnings("unchecked")
    ThreadLocal<Integer> value(Object counter) {
        return (ThreadLocal<Integer>) Reflect.get(client.counterValue, counter);
    }

    /** Refreshes the route of one topic with the client's own code. */
    JsonObject refresh(Members event) {
        String topic = event.string("topic");
        if (event.flag("for_send", false)) {
            throw event.error("for_send", "this adapter does not execute sends");
        }
        if (event.has("route") == event.has("failure")) {
            throw event.error("route", "set either route or failure");
        }
        boolean failed = event.has("failure");
        boolean template = event.has("default_queue_nums");
        if (template) {
            Reflect.call(client.setQueueNums, client.producer, event.int32("default_queue_nums"));
        }
        if (failed) {
            Stubs.answerFetch(null, routes.failure(event));
        } else {
            Stubs.answerFetch(routes.route(event.members("route")), null);
        }
        Object before = client.publishInfos.get(topic);
        Throwable error = null;
        try {
            Reflect.call(client.refresh, client.instance, topic, template, client.producer);
        } catch (RuntimeException e) {
            error = e;
        }
        if (failed) {
            return Outcomes.done();
        }
        error = Stubs.swallowed() == null ? error : Stubs.swallowed();
        if (error != null) {
            return Outcomes.fault(error);
        }
        Object after = client.publishInfos.get(topic);
        return outcomes.published(after, after != before);
    }

    JsonObject state(Slots slots, Collection<Integer> usedSlots) {
        JsonObject topics = new JsonObject();
        new TreeMap<>(client.publishInfos).forEach((topic, info) -> {
            JsonObject cursors = new JsonObject();
            ThreadLocal<Integer> counter = counter(info);
            for (int slot : usedSlots) {
                Integer value = slots.peek(counter, slot);
                if (value != null) {
                    cursors.addProperty(Integer.toString(slot), value);
                }
            }
            JsonObject shown = new JsonObject();
            shown.add("queues", outcomes.queues(info));
            shown.add("cursors", cursors);
            topics.add(topic, shown);
        });
        return topics;
    }
}
