/**
 * Combinations of concepts that may mean a danger: a thing in a state, sometimes with a person or a place. `/` is either
 * concept. A sign is only evidence: the model learns how much it counts, and what speaks against it. It lets one example
 * teach all the combinations of its line.
 */
import type { DANGERS } from "./kinds.ts";

const ELECTRICS = "socket/wire/power/meter/lamp";
const PARTS = "masonry/above/ceiling/tree/railing/ice/piece";
const SOMEBODY = "person/we/calling";

export const SIGNS: Readonly<Record<(typeof DANGERS)[number], readonly string[]>> = {
  gas: [
    "gas/sulphur smell",
    "gas hiss/leak/flow/gush/not-stop/room/cellar/way",
    "gas/monoxide alarm/ringing/ill/help",
    "gas/monoxide/meter pipe broken/burst/crack/hiss",
    "heater/appliance/meter/smell ill",
    "monoxide",
  ],
  fire: [
    "fire",
    "burn/smoke",
    "burnt smell",
    "fire/smoke/burn much/ill/help/fire/smoke",
    "alarm ringing",
  ],
  electricity: [
    "socket/wire/power/meter spark/burnt/hot/bare/smoke/fire/burn",
    `${ELECTRICS} water/wet/drip/gush/flood/spill/flow`,
    "wire loose/broken/fall/ajar",
    "shock",
    "spark",
  ],
  violence: [
    "assault",
    "threat",
    `weapon ${SOMEBODY}/intruder/threat/beating/way`,
    `beating ${SOMEBODY}/help`,
  ],
  medical: [
    "lifeless/not-breathe",
    "acute",
    "fallen",
    `injured/not-rise ${SOMEBODY}/fall/help/much`,
    "person lying not-move/not-work/help",
    "person collapse",
    "person calling help",
  ],
  trapped: [
    "trapped",
    "not-leave",
    "pinned person/we/body",
    "lift stuck",
    "person stuck room/cellar",
    `lift ${SOMEBODY} inside/stuck`,
    "lift inside/cabin not-open/not-move/stuck/help/calling/leave",
    `${SOMEBODY} inside/stuck door/lock/room/cellar not-open/stuck`,
  ],
  falling: [
    `${PARTS} fall`,
    `${PARTS} loose/not-hold`,
    `${PARTS}/wall fall/loose/broken/crack way/entrance/person/help/soon/much`,
    "piece masonry way",
    "railing broken/burst",
    "ice",
    "caving",
    "fall soon",
  ],
  water: [
    "flood/spill",
    "gush",
    "pipe/heater/water/sewage burst",
    "water/sewage/pipe flow cellar",
    "water/sewage gush/flood/not-stop",
    "water/sewage/wet/flow/leak much/help",
    "water/sewage/drip/flow/leak ceiling/way/wall/floor/wet",
  ],
  entrance: [
    "entrance not-close/ajar/not-hold",
    "door/lock/way ajar/intruder",
    "entrance lock broken/not-work/intruder",
    "entrance broken/burst/intruder",
    "door/lock/key/room not-close",
  ],
};

/**
 * Signs that raise a ticket whatever else it names, if their words stand close together. Most examples with a tap or a
 * dryer are repairs, so the weights would outvote the water or the smoke beside it.
 */
export const DECISIVE: readonly string[] = [
  "gas leak/gush/hiss",
  "appliance/heater/battery/furniture/socket/wire burn/smoke",
  "burn smell",
  "lightning spark",
  "spill",
  "assault/fallen/lifeless",
  "water/hotWater gush",
  "water/hotWater/pipe leak much",
  "flood room/floor",
  "drip/leak/gush ceiling",
];
/** In a sentence with one of these, the weights decide after all. */
export const DOUBTS: readonly string[] =
  "past supposed tobacco food paper street surface".split(" ");
