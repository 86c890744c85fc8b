// The scenarios of the stepper. A step is a function of the Producer. A message may need retries:
// the stepper makes them before the next step, so each scenario fits each rule.

const send = (messages) => Array(messages).fill((producer) => producer.attempt());
const wait = (ms) => (producer) => producer.wait(ms);
const make = (broker, health) => (producer) => producer.setHealth(broker, health);

export const SCENARIOS = {
  "Round robin": send(7),
  "Isolation and return": [
    make("a", "slow"),
    ...send(3),
    make("a", "fast"),
    wait(30000),
    ...send(4),
  ],
  "A hot queue": [make("a", "slow"), ...send(19)],
  pickOneAtLeast: [make("a", "slow"), make("b", "slow"), make("c", "slow"), ...send(4)],
  "Retrying the failed broker": [make("a", "dead"), ...send(1)],
};
