package sidestep;

import static sidestep.Adapter.object;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.apache.rocketmq.remoting.rpc.ClientMetadata;

/**
 * Plays the events of one case on Rule and Send. As in the producer, the client 5.x makes the
 * queue lists.
 */
final class Play {
    private static final long TIME_LIMIT = 1L << 61;
    private static final Gson GSON = new Gson();

    private final Deque<Integer> randomNumbers = new ArrayDeque<>();
    private final Rule rule = new Rule(() -> randomNumbers.isEmpty() ? 0 : randomNumbers.remove());
    private final Map<Long, Send> sends = new HashMap<>();
    private final Map<Long, String> topicOfSend = new HashMap<>();
    private final Map<String, Object> lastRoutes = new HashMap<>();
    private long now;
    private JsonObject event;

    static List<Object> outcomesOf(JsonObject oneCase) {
        Play play = new Play();
        boolean valid = true;
        try {
            JsonObject settings = oneCase.getAsJsonObject("settings");
            if (settings != null && settings.has("tolerance"))
                play.rule.setTolerance(settings.get("tolerance").getAsLong());
        } catch (IllegalArgumentException e) {
            valid = false;
        }
        List<Object> outcomes = new ArrayList<>();
        for (JsonElement event : oneCase.getAsJsonArray("events")) {
            play.event = event.getAsJsonObject();
            outcomes.add(valid ? play.outcome() : bad("tolerance"));
        }
        return outcomes;
    }

    private Object outcome() {
        if (slot() < 0) return bad("slot");
        switch (text("do")) {
            case "clock":
                if (!isMoment("now")) return bad("now");
                now = number("now", 0);
                return object();
            case "entropy":
                texts("random_numbers")
                        .forEach(randomNumber -> randomNumbers.add(Integer.valueOf(randomNumber)));
                return object();
            case "cursor":
                if (has("topic")) rule.topic(text("topic")).cursor = (int) number("value", 0);
                return object();
            case "remove": rule.items.remove(text("broker")); return object();
            case "switch": return object();
            case "pick": return object("none", true);
            case "detect": return object("probed", new String[0], "removed", new String[0]);
            case "route": return route();
            case "select": return select();
            case "begin": return begin();
            case "observe": return has("broker") ? observeBroker() : observeAttempt();
            case "timer":
                return sends.containsKey(slot()) ? shown(sends.get(slot()).timer(now))
                                                 : bad("slot");
            case "state": return state();
            default: throw new IllegalArgumentException("there is no event " + text("do"));
        }
    }

    private Object route() {
        Send send = sends.get(slot());
        boolean forSend = flag("for_send");
        if (forSend && (send == null || send.routeQuery == null)) return bad("slot");
        if (forSend && !text("topic").equals(topicOfSend.get(slot()))) return bad("topic");
        if (has("route") == has("failure")) return bad("route");
        Object published = has("route") ? publish(text("topic")) : object();
        return forSend ? shown(send.routeQueryEnded(
                       has("route") ? null : word(Send.RouteQueryFailure.class, "failure"), now))
                       : published;
    }

    private Object publish(String name) {
        TopicRouteData route =
                TopicRouteData.fromJson(event.get("route").toString(), TopicRouteData.class);
        if (has("default_queue_nums")) {
            route.getQueueDatas().forEach(data
                    -> data.setWriteQueueNums((int) Math.min(
                            number("default_queue_nums", 0), data.getReadQueueNums())));
        }
        TopicPublishInfo info = MQClientInstance.topicRouteData2TopicPublishInfo(name, route);
        Map<MessageQueue, String> owners =
                ClientMetadata.topicRouteData2EndpointsForStaticTopic(name, route);
        Function<MessageQueue, String> owner = queue -> {
            String broker = owners.get(queue);
            return broker == null || broker.startsWith("__syslo") ? queue.getBrokerName() : broker;
        };
        List<MessageQueue> queues = info.getMessageQueueList();
        rule.topic(name).setQueues(queues, owner);
        rule.setMembers(rule.topic(name),
                route.getBrokerDatas()
                        .stream()
                        .map(BrokerData::getBrokerName)
                        .collect(Collectors.toSet()));
        Object summary = Arrays.asList(queues,
                queues.stream().map(owner).collect(Collectors.toList()), info.isOrderTopic());
        return object("queues", shown(queues), "order", info.isOrderTopic(), "changed",
                !summary.equals(lastRoutes.put(name, summary)));
    }

    private Object select() {
        Topic topic = rule.topic(text("topic"));
        Rule.Choice choice = rule.select(topic, texts("tried"), texts("refused"), now);
        if (choice == null) return object("none", true);
        rule.use(topic, choice);
        return object("queue", shown(choice.place.queue));
    }

    private Object begin() {
        if (sends.containsKey(slot())) return bad("slot");
        for (String member : Arrays.asList("timeout", "cap")) {
            if (number(member, 0) <= -TIME_LIMIT || number(member, 0) >= TIME_LIMIT)
                return bad(member);
        }
        if (number("retries", 2) > 1000) return bad("retries");
        Send send = new Send(rule, rule.topic(text("topic")),
                has("mode") && text("mode").equals("oneway"), now, number("timeout", 3000),
                (int) number("retries", 2), flag("retry_not_ok"), number("cap", -1));
        sends.put(slot(), send);
        topicOfSend.put(slot(), text("topic"));
        return shown(send.begin(now));
    }

    private Object observeBroker() {
        if (!isMoment("sent")) return bad("sent");
        FaultItem item = rule.item(text("broker"));
        item.start(number("sent", 0), rule.selections);
        item.expectAnswer(number("sent", 0));
        item.record(word(Seen.class, "what").result((int) number("code", 0)),
                FaultItem.span(number("sent", 0), now), now);
        return object();
    }

    private Object observeAttempt() {
        Send send = sends.get(slot());
        if (send == null) return bad("slot");
        Seen seen = word(Seen.class, "what");
        if (seen == Seen.INTERRUPTED || seen == Seen.CANCELLED)
            return shown(send.stop(word(Action.Kind.class, "what"), now));
        for (int i = send.attempts.size(); i > 0; i--) {
            Send.Attempt attempt = send.attempts.get(i - 1);
            boolean meant = number("attempt", 0) == 0 || number("attempt", 0) == i;
            if (attempt.open && meant)
                return shown(send.observed(attempt, seen, (int) number("code", 0), now));
        }
        return bad("slot");
    }

    private Object state() {
        Map<String, Object> topics = object(), items = object();
        rule.topics.forEach(
                (name, topic)
                        -> topics.put(name,
                                object("queues", shown(topic.queues), "cursors",
                                        topic.cursor == null ? object()
                                                             : object("0", topic.cursor))));
        rule.items.forEach((broker, item) -> {
            if (item.last == null && item.silentSince == FaultItem.NEVER) return;
            boolean isolated = rule.topics.values().stream().anyMatch(topic
                    -> topic.brokers.contains(broker)
                            && item.isolated(rule.threshold(topic, now), now, rule.selections));
            items.put(broker,
                    object("until", null, "latency", item.currentCost(now), "next_check", 0,
                            "reachable", !item.failing(), "available", !isolated));
        });
        return object("topics", topics, "items", items);
    }

    // ---- outcomes ----

    private Object shown(Action action) {
        Send send = sends.get(slot());
        Map<String, Object> members = object("limit", action.limit, "refresh", action.refresh);
        if (action.ends()) {
            sends.remove(slot());
            members = object("ending", lower(action.kind), "code", action.code, "attempts",
                    send.tried.size(), "callbacks", 1, "brokers", send.tried, "refresh",
                    action.refresh);
            if (send.tried.isEmpty() && send.routeQueryFailure != null)
                members.put("route_query", lower(send.routeQueryFailure));
            return object("finish", members);
        }
        if (action.kind == Action.Kind.WAIT)
            return object("wait", true, "limit", action.limit, "refresh", action.refresh);
        if (action.kind == Action.Kind.ATTEMPT) {
            members.putAll(object(
                    "queue", shown(action.attempt.place.queue), "attempt", send.tried.size()));
            return object("send", members);
        }
        boolean template = action.kind == Action.Kind.QUERY_TEMPLATE;
        return object("route_query",
                object("topic", template ? "TBW102" : topicOfSend.get(slot()), "template", template,
                        "limit", action.limit));
    }

    private static Object shown(MessageQueue queue) {
        return Arrays.asList(queue.getBrokerName(), queue.getQueueId());
    }

    private static Object shown(List<MessageQueue> queues) {
        return queues.stream().map(Play::shown).collect(Collectors.toList());
    }

    private static Object bad(String part) {
        return object("fault", "bad_event", "part", part);
    }

    private static String lower(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT);
    }

    // ---- members of the event ----

    private boolean has(String member) {
        return event.has(member) && !event.get(member).isJsonNull();
    }

    private String text(String member) {
        return event.get(member).getAsString();
    }

    private List<String> texts(String member) {
        return has(member) ? Arrays.asList(GSON.fromJson(event.get(member), String[].class))
                           : new ArrayList<>();
    }

    private <T extends Enum<T>> T word(Class<T> words, String member) {
        return Enum.valueOf(words, text(member).toUpperCase(Locale.ROOT));
    }

    private boolean flag(String member) {
        return has(member) && event.get(member).getAsBoolean();
    }

    private long number(String member, long otherwise) {
        return has(member) ? event.get(member).getAsLong() : otherwise;
    }

    private long slot() {
        return number("slot", 0);
    }

    private boolean isMoment(String member) {
        return number(member, 0) >= 0 && number(member, 0) < TIME_LIMIT;
    }
}
