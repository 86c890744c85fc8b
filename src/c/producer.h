/* The producer for C, and for all languages that can call C. Link libsidestep.

     const char* settings[] = {"name_servers", "127.0.0.1:9876", NULL};
     sidestep_result result;
     sidestep_producer* producer = sidestep_create(settings, &result);
     sidestep_message message = {.topic = "Greetings", .body = "hello", .body_size = 5};
     if (!producer || sidestep_send(producer, &message, &result)) puts(result.text);
     sidestep_destroy(producer);

   Any thread may call these functions. They keep no pointer that they get, except `context`. All texts are UTF-8 and end with a zero byte.
 */
#pragma once

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif
#pragma GCC visibility push(default)

typedef struct sidestep_producer sidestep_producer;

/* Set what you do not need to zero. */
typedef struct sidestep_message {
  const char* topic;
  const char* body; /* any bytes */
  size_t body_size;
  const char* tag;               /* one word */
  const char* key;               /* a search key, one word */
  const char* order_key;         /* messages with equal order keys go to the same message queue, and keep their order */
  int64_t delay;                 /* ms until consumers get the message; brokers before 5.0 deliver it at once */
  const char* const* properties; /* your own properties: name, value, name, value, …, NULL */
} sidestep_message;

typedef struct sidestep_result {
  char error[32];        /* the kind of error, such as "no_route"; empty: the broker has stored the message */
  char text[480];        /* describes the error for people */
  int32_t may_be_stored; /* with an error. 0: the message is not stored, and you can send it again. 1: a second send may store it twice */
  int32_t queue;         /* where the message is stored: the id of the message queue, and the name of its broker */
  char broker[256];
  int64_t offset;
  char message_id[64];
} sidestep_result;

/* Creates a producer and starts it. `settings`: name, value, name, value, …, NULL. The names are those of the C++ structure Settings, such
   as "timeout", "credentials.access_key" and "tls.ca_file"; "tls" = "true" encrypts with the system's certificates. Separate several values
   with commas: "broker_addresses" = "10.1.2.3=rocketmq.example.com", "ladder.latency" = "550,3000". Returns NULL if a setting is wrong;
   then `result` has the error "bad_setting" and a text that names the setting. */
sidestep_producer* sidestep_create(const char* const* settings, sidestep_result* result);

/* Sends a message and waits for the outcome. Returns 0 if the broker has stored the message, else 1. */
int sidestep_send(sidestep_producer* producer, const sidestep_message* message, sidestep_result* result);

/* Called once for each async send: on the producer's thread, or by sidestep_send_async() itself if the producer has no room for the send,
   or if `properties` has a name without a value. It must not block, so it must not call sidestep_send() or sidestep_flush(). `result` is
   valid until the function returns. */
typedef void (*sidestep_done)(void* context, const sidestep_result* result);

/* Sends a message without waiting for the outcome. For many messages, set "wait_for_room" = "true" and "linger" = "5". */
void sidestep_send_async(sidestep_producer* producer, const sidestep_message* message, sidestep_done done, void* context);

/* Waits until every send that has begun by now has ended, but at most `limit` ms. Returns 0 if they all have, else 1. */
int sidestep_flush(sidestep_producer* producer, int64_t limit);

/* Waits until every send has ended, then frees the producer. NULL has no effect. */
void sidestep_destroy(sidestep_producer* producer);

#pragma GCC visibility pop
#ifdef __cplusplus
}
#endif
