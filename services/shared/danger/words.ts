/** How people describe danger in English, German and Ukrainian. `text/wording.ts` explains the notation. */
import type { Sign } from "../text/wording.ts";
import type { Danger } from "./kinds.ts";

const SMELL = `smell*/smelt/stink*/stank/reek*/odour/odor/whiff/stench/fumes
  riech*/roch/*geruch*/stink*/gestank/müffel*
  запах*/пахн*/тхне/тхнуть/смерд*/сморід/чути/чутно/несе/відчува*/воня*`;
const LIFT = "lift/lifts/elevator* | *aufzug*/*fahrstuhl* | ліфт*";
const ELECTRICS = `socket*/outlet*/plug/plugs/fuse/fusebox/wiring/wire/wires/cable*/breaker*/electrics | light switch | consumer unit | junction/meter box | extension lead | electric* panel/box/cabinet/meter
  *steckdose*/stecker/sicherung*/*schalter/*kabel*/stromkasten/verteiler*/stromzähler/stromleitung*/draht/drähte/verteilerdose*/elektrik
  розетк*/розетц*/щиток/щитк*/щиті/*щитов*/проводк*/дріт/дрот*/кабел*/вимикач*/електрощит*/провід/провод*/автомат/автомати/подовжувач*`;
const WATER =
  "water/sewage | *wasser | вода/води/воду/водою/воді/окріп/кипяток/нечистоти";
const PARTS = `tile/tiles/slate*/brick*/plaster/render/masonry/concrete/facade/stucco/ceiling/roof/balcony/gutter*/chimney/cladding/scaffold*/branch*/tree/icicle*/stones/chunk*/pane/cornice/rubble/panel*/slab*/canopy/awning/beam/parapet/ledge/aerial/lintel/debris/skylight/staircase
  *ziegel*/putz/*fassade*/beton*/*brocken/decke/zimmerdecke/dach/dachrinne*/dachteil*/balkon*/schornstein*/gerüst*/ast/äste/baum/eiszapfen/steine/mauer*/stuck/*scheibe/*platte/platten/vordach*/markise/balken/*sims/schindel*/blech/antenne/satellitenschüssel/*decke/trümmer
  плитк*/цегл*/штукатурк*/фасад*/бетон*/стел*/дах/даху/балкон*/черепиц*/шифер*/гілк*/дерево/бурульк*/карниз*/козир*/ринв*/камін*/скло/брил*/балк*/парапет*/облицюван*/утеплювач*/панел*/антен*/перекритт*/уламк*`;
const ENTRANCE = `front/main/entrance/entry/street/outer/outside/building/flat/apartment/communal/back door/doors | entrance | door of/to the/my/our building/house/flat/apartment/block
  haustür*/*eingangstür*/wohnungstür*/hoftür*/außentür*/haupteingang*/hauseingang/hintertür*
  вхідн* двер* | двер* .. підїзд*/квартир*/будин*/парадн* | підїзд* двер*`;

export const SIGNS: Readonly<Record<Danger, readonly Sign[]>> = {
  gas: [
    {
      words: `gas leak*/escape/emergency | leak*/escaping .. gas | gas .. leaking/leaks/escaping/hissing | gas in/everywhere
        gasgeruch*/gasgestank/gasleck*/gasaustritt* | gas .. strömt/austritt/ausgetreten/entweicht | strömt/tritt/entweicht .. gas | gas im
        витік/витоку/витікає/виходить .. газ/газу | газ .. витікає/виходить | загазован*`,
    },
    {
      words: `monoxide | co/gas alarm/detector
        gasalarm*/gasmelder/gaswarner/kohlenmonoxid* | co melder/warner/alarm
        чадн* газ* | датчик/сигналізатор газу`,
      unless: `battery/batteries/install*/fitted | batterie*/einbau*/montier* | батарейк*/встанов*`,
    },
    {
      words:
        "gas/gassy/propane/butane/unlit | erdgas/propan*/gasleitung*/gasrohr*/gashahn*/gasherd*/gastherme*/gasflasche* | газ/газу/газом/газов*/пропан*/метан*",
      near: `${SMELL} | hiss* | zisch* | шип*/свист*`,
    },
    {
      words:
        "gas pipe/line/hose/main | gasleitung*/gasrohr*/gasschlauch | газов* труб*/шланг*",
      near: `leak*/broken/damaged/cracked/drilled/burst | undicht*/beschädigt/angebohrt/gerissen | пошкод*/пробил*/трісн*/пропуска*`,
    },
    {
      words: `rotten egg/eggs | sulphur/sulfur | faule/faulen eier/eiern/ei | schwefel* | тухл* яйц*/яєць | сірк*`,
      near: SMELL,
    },
  ],
  fire: [
    {
      words: `fire/flames/ablaze/alight/blaze/blazing/arson/smoulder*/smolder*/explosion/exploded | is/are/something/somethings burning
        feuer/flammen/brennt/brennen/brandgeruch*/kabelbrand/wohnungsbrand/kellerbrand/schwelbrand/kokel*/explosion/explodiert | brand in/im/auf/am | in/ein/einen brand | angezündet/brandstiftung/dachstuhlbrand/zimmerbrand
        пожежа/пожежу/пожежі/горить/горять/палає/палають/спалахн*/зайнял*/зайнявся/горіти/загорі*/займання/вогонь/вогню/полумя/підпал*/тліє/вибух/вибухн*`,
    },
    {
      words: `smoke/smoking/smoky/smokey | *schwaden | *qualm*/raucht/rauch/rauchgeruch/rauchentwicklung/rauchwolke*/verraucht/verräuchert | дим/диму/димом/димить*/задимлен*`,
      unless: `cigar*/tobacco/weed/cannabis/smokers/smoker/vape*/barbecue/bbq | no smoking
        zigarette*/raucher*/tabak*/kiff*/shisha/grill*
        цигар*/сигарет*/тютюн*/курять/курить/курц*/кальян*/мангал*/шашлик*`,
    },
    {
      words: `smoke/fire alarm*/detector* .. going/sounding/ringing/blaring/screaming
        rauchmelder/feueralarm/feuermelder .. heult/schrillt/losgegangen/ausgelöst | rauchmelder .. schlägt alarm
        спрацюва* пожежн*/датчик сигналізац*/диму`,
      unless:
        "battery/batteries/shower/cook*/toast | batterie*/kochen/duschen | батарейк*",
    },
    {
      words: `burning/burnt/burned/scorch* | verbrannt*/verschmort*/angebrannt*/verkohlt* | паленим/паленого/паленою/горілим/горілого/горілою/гар/гару/гаром/гарі/смалятин*/смаленим/плавлен* | bonfire/singed/melting/haze/hazy | schwaden/brenzlig/angesengt/geschmort`,
      near: SMELL,
    },
  ],
  electricity: [
    {
      words: `sparks/sparking/sparked/spark/arcing/zapped/electrocut* | short circuit* | electric/electrical shock* | got/get/gets/gave/gives .. shock/shocks | bare/exposed/live/naked .. wire/wires/wiring/cable* | wire/wires/wiring/cable* .. exposed/bare
        funken/funkt/gefunkt/funkenflug/lichtbogen/kurzschluss*/stromschlag*/stromschläge | unter strom | eine/einen gewischt | schlag bekommen/gekriegt | blanke*/offene*/freiliegend* *kabel*/drähte/draht/leitung*
        іскр*/замикання/коротить/коротнуло | бє/бється/бють/щипа*/вдари*/удар*/бют* .. струмом | струмом .. бє/бється/вдари*/удари* | оголен*/голі дріт/дрот*/провід*/провод*/кабел* | під напругою`,
    },
    {
      words: `melt*/bare/exposed/uncovered/copper/frayed/chewed/severed/buzzing/burn/burnt/wet/soaked/crackl*/sizzl*/fizz*/scorch*/charred/blackened/flash/flashes/glowing/bang/popped | is/gets/getting/feels/very/really hot
        *schmor*/blank/frei/freiliegend/angenagt/durchtrennt/rausgerissen/herausgerissen/verbrannt/nass/zischt/schmilzt/geschmolzen/knister*/verkohlt/blitzt/glüht/geknallt/knall | wird/ist .. heiß/schwarz
        обірван*/обірва*/перебит*/оголи*/вирван*/мокр*/підгорі*/плавит*/плавл*/оплав*/розплав*/тріщить/тріск*/почорні*/обгорі*/гріється/нагрівається/бахну*/хлопок/стріля*`,
      near: ELECTRICS,
      unless: "tv/internet/aerial | antenne*/fernseh* | інтернет*",
    },
    {
      words: "tingl* | kribbel* | поколю*/пощипу*",
      near: "touch* | anfass*/berühr* | торка*/доторк*",
    },
    {
      words: `wire/wires/cable/cables .. hanging/sticking/dangling | *kabel/drähte .. hängen/hängt/ragen | hängen/hängt/ragen .. *kabel/drähte
        стирч*/звиса*/висять .. дрот*/дріт/провод*/кабел* | дрот*/дріт/провод*/кабел* .. стирч*/звиса*/висять`,
      unless: "tv/internet/aerial | antenne* | інтернет*",
    },
    {
      words: `water/dripping/drips/leaking .. into/onto/on/from/through/over .. socket*/fuse/fusebox/outlet/light/lamp/wiring/electrics
        wasser/tropft/läuft .. in/auf/aus/über .. *steckdose*/sicherungskasten/stromkasten/*lampe/verteiler*
        вода/капає/тече/ллється/залива*/залило .. розетк*/щиток/щитк*/проводк*/люстр*`,
    },
  ],
  trapped: [
    {
      words: `trapped | cant/cannot get out of the/her/his/my/our bathroom/toilet/flat/apartment/room/cellar/basement | is/am/im/are/were/got/been locked/shut in/inside
        eingeschlossen/eingesperrt/gefangen
        замкнен*/заблокован*/зачинен* всередині | не може/можу/можемо/можуть вибратис*`,
      unless: "air/bird/pigeon | luft/vogel/taube",
    },
    {
      words: `lift/elevator is/got/has/was stuck/jammed | lift/elevator stuck | stuck .. in/inside/between | between .. floors | cant/cannot get out | for help | with .. in it/there | someone/somebody/people/person/man/woman/child .. inside
        *aufzug/*fahrstuhl/lift steckt/hängt/sitzt fest | steck*/sitz*/häng* .. im/in .. fest | stecken/hängen geblieben | steckengeblieben/hängengeblieben/feststeck*/festsitz* | zwischen .. etagen/stockwerken | steck*/sitzt/sitzen im | nicht .. raus/heraus | um hilfe | jemand/leute/person/kind .. drin
        застря* | сидить/сидимо/сидять/сиджу у/в | між .. поверх* | не може/можу/можемо/можуть вийти | на допомогу | людина/люди/хтось/дитина .. всередині`,
      near: LIFT,
      unless: `empty | nobody/noone .. inside/in | no one .. inside/in | leer | niemand .. drin | порожн* | нікого немає/нема | немає/нема нікого`,
    },
    {
      words: `is/am/im/are/were in/inside the/a lift/elevator | ist/sind/bin/sitz* .. im aufzug/fahrstuhl/lift | дитина/людина/люди/мама/бабуся/сусід*/ми/я .. ліфті`,
      near: `wont/not/dont/doesnt open/move/moving/opening | stopped | nicht .. auf/weiter | steht | не відчиня*/відкрива*/їде/рухається | зупинив*/став`,
    },
    { words: "застря* між .. поверх* | stuck between .. floors" },
  ],
  falling: [
    {
      words: `fall/falls/falling/fell/fallen/collaps*/crumbl*/sagging/bulging/dangling/caved/dropped | blown/blew/torn .. off | come/came/coming/comes/crashed down/off/loose/away | broke/broken/breaking off | hanging loose/off/down/by/over | pulling/peeling/coming away | about to go/give | leaning/tilting/bowing/unstable/detached
        fällt/fallen/*gefallen/*fallen/stürzt/*gestürzt/*stürzen/bröckel*/abgebrochen/angebrochen/abgerissen/runtergekommen/heruntergekommen | hängt .. lose/durch/runter/herunter | kommt/kommen .. runter/herunter | von der decke gekommen | löst/lösen/neigt/senkt/wölbt/biegt sich | sich .. gelöst/geneigt/gesenkt | droht/drohen | runtergekracht/weggeflogen/abgeplatzt/absturz*
        пада*/впав/впала/впало/впали/впаде/упав/упала/обвал*/відвал*/сипл*/сипет*/обсипа*/відпа*/провис*/нависа*/обруш*/зірва*/зрива*/нахили*/похили*/просі*/прогну*/відірва*/відійш*/відшар*/осип*/валит*/завали*/летять/летить/звиса* | ледве трима*`,
      near: PARTS,
      unless: `pressure/temperature/leaves/leaf/paint/wallpaper/blind/curtain*/laundry/ash/butts | mir ist | laub/blätter/farbe/tapete*/ausgefallen/aufgefallen/wäsche/asche | листя/фарба/шпалер*/недопалк*/білизн*/тиск/напруга`,
    },
    {
      words: `loose/wobbl*/rusted/ripped/broken/snapped/missing | gives/gave way | come/came off/away/out | locker/lose/wackel*/durchgerostet/*gerissen/*gebrochen/fehlt | хита*/розхитан*/проіржав*/відірва*/злама*/вирва*`,
      near: `railing*/banister*/bannister*/balustrade/scaffold*/chimney | roof tile/tiles | *geländer*/*brüstung*/gerüst*/dachziegel* | перил*/поручн* | огорож* балкон*`,
    },
    {
      words: `icicles | eiszapfen/dachlawine*/einsturz* | бурульки/бурульок`,
    },
  ],
  water: [
    {
      words: `burst/bursts/flood/flooded/flooding/floods/gushing | under water | water everywhere | raining in/inside/into | massive/huge/big/major/serious leak | ankle/knee deep
        *rohrbruch*/überschwemm*/überflut*/vollgelaufen | unter wasser | überall wasser | regnet .. rein/herein/ins/durch | steht .. wasser | wasser steht | aus der wand .. wasser | wasser .. aus der wand | läuft/laufen voll | *rohr/*leitung/*schlauch/boiler/heizkörper .. geplatzt/gebrochen/abgerissen | geplatzte* *rohr/*leitung/*schlauch | knöcheltief/knietief
        прорва*/прорив/затоп*/потоп*/топить/топлять/залива*/залило/залили | порив* труб* | зірвало .. кран/шланг/вентиль | лопну*/трісну*/луснул* .. труба/батарея/шланг/радіатор | по коліно/кісточки | повно води | бє вода | вода бє`,
    },
    {
      words: `pour*/squirt*/spew*/cascad*/spreading/soaked/soaking/bucket/buckets/inches/spray*/spurt*/shooting/streaming/rising | through/from .. ceiling | down the wall/walls/stairs | all over | cant/cannot .. stop/off | wont stop
        strömt/spritzt/schießt/sprudelt/steigt/plätschert/eimer/eimerweise/literweise/zentimeter/schwimmt | von/durch/aus der/die decke | die wand/wände/treppe runter/herunter | nicht .. abstellen/abgestellt/stoppen/abdrehen
        ллєт*/лиєт*/хлеще/хлище/фонтан*/прибуває/хлюпа*/хлеще/цебенить/струменем/фонтаном/відра/відро/тазик*/рікою | зі/з/через/крізь стелі/стелю | по стін*/сход* | не можу/можемо/вдається .. перекрити/зупинити`,
      near: WATER,
      unless:
        "old/dry/dried stain*/mark/marks | alte*/trockene* *fleck* | стар*/сух* плям*",
    },
    {
      words: `overflow* | backing/coming up | läuft über | übergelaufen | kommt .. hoch | перелива*/підніма* | пішла/йде назад`,
      near: `toilet/loo/sewage/sewer | klo/toilette/wc/abwasser/fäkalien | унітаз*/каналізац*/нечистот*`,
    },
    {
      words: `drip*/leak*/running/trickl*/coming/pouring .. through/from .. ceiling | ceiling .. dripping/leaking
        tropft/läuft/rinnt/kommt .. durch/von/aus .. *decke | durch/von/aus .. *decke tropft/läuft/rinnt
        капає/тече/біжить/ллє* .. стелі | стелі .. капає/тече/біжить/ллє* | стеля .. тече/протікає`,
      unless: "noise*/sound*/music/draught | geräusch*/lärm/musik",
    },
  ],
  entrance: [
    {
      words: `not/wont/doesnt/cant/cannot/isnt .. lock/locks/locking/locked/shut/shutting/close/closes/closing/closed/latch* | no longer locks/closes/shuts/latches | latch/lock/bolt/closer/glass .. broken/smashed/missing/gone/faulty | broken/smashed/unlocked/insecure/ajar | wide open | off its hinges | fails to lock/close/shut/latch | broken/smashed lock | forced/kicked open/in | stands/stays/stood/stuck .. open | anyone/anybody can .. in | without a/any key/fob/code
        nicht .. abschließ*/abzuschließen/schließen/zusperren/absperren/verriegel* | schließt/verriegelt/sperrt .. nicht | nicht .. ins schloss | geht nicht zu | geht nicht mehr zu | *schloss .. kaputt/defekt/herausgebrochen | aufgebrochen/eingetreten/aufgehebelt | steht/bleibt .. offen | jeder .. rein | aufdrücken | schnappt/rastet/fällt .. nicht | nicht .. einrasten/einschnappen/zumachen/zuziehen/zu | jeder .. ins haus | sperrangelweit/eingeschlagen/unverschlossen | ohne schlüssel .. auf/öffnen/rein
        не зачиня*/закрива*/замика* | не можу/можемо .. зачинити/закрити/замкнути | злама*/вилама*/вибит* .. замок | замок .. злама*/вилама* | замок/магніт не працює/тримає | без ключа | не фіксу*/защіпа*/защіпк*/притягу* | стоять/весь/постійно .. відчинен*/відкрит* | зірва* .. петель | хто завгодно/хоче | вибили/виламали/навстіж`,
      near: ENTRANCE,
      unless:
        "letterbox*/mailbox*/quietly/loudly/lamp/light/bell/doorbell/mat | briefkast*/leise/*lampe/klingel* | скриньк*/тихо",
    },
  ],
};

/** Expressions that only sound dangerous. */
export const HARMLESS = `
  fire brigade/department/service/door*/drill*/extinguisher*/escape*/exit*/safety/place/pit/blanket/inspection/regulation*/insurance/hazard/risk/lane/route/assembly/warden/code/certificate | fire alarm test*/inspection/panel/battery | test* .. fire alarm*
  smoke detector*/alarm*/vent*/free | smoking area/ban/in/on/outside | who/they/people/neighbours/neighbors smoke | fire up/him/her/them/the | wont/doesnt fire
  gas in winter/summer | gas bill*/reading*/grill*/price*/supplier/contract/tariff/cost*/spring*/strut* | flood light*/insurance/risk | spark plug*/igniter
  light/lights/lamp/bulb is/are burning | bulb/bulbs/lamp/fuse .. burnt/burned | burnt/burned out | not spark
  *licht/*lampe/*lampen/*birne/*leuchte/*beleuchtung/lichter/laterne .. brennt/brennen | brennt/brennen .. *licht/*lampe/*lampen/*birne/*leuchte/*beleuchtung/lichter | nachbar*/mieter*/er/sie/jemand .. raucht
  світло/лампоч*/лампа/лампи/ліхтар*/індикатор*/кнопк*/конфорк* .. горить/горять | горить/горять .. світло/лампоч*/лампа/лампи/ліхтар*/індикатор*/кнопк*/конфорк* | датчик* диму | рахун*/оплат*/показник*/тариф* за/на газ`;

export const DENIALS = `
  no/not/without/nobody/nothing/isnt/dont/doesnt/didnt/cant/neither
  kein*/nicht/ohne/weder/niemand/nichts
  не/немає/нема/без/жодн*/ні/ніхто/нічого`;
/** A denial reaches as far as these words. Missing water, power or heating is no denial, but a problem. */
export const DENIABLE = `
  gas/fire/flames/smoke/smell*/leak*/flood*/spark*/burning/burnt/burst/trapped/any/a/an/the/more/longer/of/like/sign/signs/or/nor/is/one/on/visible
  gasgeruch*/geruch*/riech*/feuer/flammen/rauch*/brand/brandgeruch*/brennt/verbrannt/funken/überschwemm*/kurzschluss/*rohrbruch/eingeschlossen/nach/mehr/von/ein*/anzeichen/oder/noch/ist
  газ/газу/газом/запах*/пахне/чути/дим/диму/димом/вогонь/вогню/пожеж*/горить/іскр*/витоку/загазован*/застряг/ніяк*/жодн*/ознак*/більше/чи/або/ані`;
/** Denials that follow their object. */
export const DENIALS_AFTER = `
  is/has gone | ist weg | nicht vorhanden/feststellbar/festgestellt/wahrnehmbar
  немає/нема/відсутн*/зник . | не відчува*/виявлен*/пахне/чути`;
