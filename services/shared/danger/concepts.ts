/**
 * What reports speak of, in English, German and Ukrainian: things, states, people and circumstances. No entry says what is
 * dangerous; the model learns that from their combinations. Written by a model. Run `npm run triage:train` after a change.
 *
 * `leak` is the beginning of a word, `gas.` a whole word, `*rohr` any part of a word, and `_` joins words. Of entries that
 * overlap, the longest counts, so a floodlight is no flood. An entry may stand in several concepts.
 */

const THINGS = {
  gas: `gas. gassy propane butane methane lpg unlit gas_bottle gasflasch gasz gasschl gasg gasl gasr gash gasaus gasal gasm gasw *erdgas propan butan
    газ. газу газом газі газа. газов загазован пропан метан балон`,
  monoxide:
    "monoxide co_alarm co_detector co_melder co_warner carbon *monoxid *abgas чадн угар тяги. тяга.",
  sulphur: "egg sulph sulfur eier ei. schwefel faulig яйц яєць сірк тухл",
  fire: `fire. fires. flame ablaze alight blaz inferno arson smould smold ignit explo torched *feuer *flamm brand_im brand_in brand_auf ein_brand einen_brand brandes brandst *kabelbrand *wohnungsbrand *kellerbrand *schwelbrand *zimmerbrand *stuhlbrand *kokel angezünd entzünd loder glimm glut. *fackel
    пожеж пожар. пожара. палає палають. спалах зайнявс зайнялас зайнялос займан загорі вогон вогн полум підпал тліє тліют вибух`,
  burn: "burning burns. brennt brennen горить горимо горят горіти",
  burnt: `burnt burned scorch charred singed melt soot blacken bonfire *brannt *schmor *kohlt *schmolz schmilz *sengt brenzlig brandger *ruß verruß
    пален горіл гар. гару гаром гарі. смал плав оплав розплав підгор обгор почорн кіптяв сажа закопч обвугл`,
  smoke:
    "smoke. smoky smokey fumes haze hazy billow rauch verrauch *qualm *schwaden verräuch дим. диму димом димі димить димит. димн задимл чад. кіптит",
  tobacco:
    "smoking cigar tobacco weed cannabis smoker vape barbecue bbq joss incense firework *zigarett raucher rauchen *tabak kiff shisha grill kippe feuerwerk цигар сигарет тютюн куря курит курц палять кальян мангал шашлик недопал",
  safety: `fire_door fire_drill fire_ext fire_esc fire_exit fire_saf fire_ins fire_reg fire_brig fire_risk fire_haz fire_blank fire_pit fireplace extinguisher gas_saf
    *feuerwehr *feuerlösch *brandschutz fluchtweg пожежн вогнегас`,
  alarm: `alarm detector sensor siren smoke_alarm smoke_det fire_alarm *melder *warner *rauchmelder *rauchwarnmelder *feuermelder *feueralarm sirene датчик датчик_диму сигналіз сирен`,
  water: `water rainwater *wasser вода води воду водою воді водичк окріп окроп кипят`,
  noWater: "no_water. kein_wasser. немає_води. нема_води.",
  hotWater:
    "hot_water warm_water *warmwasser warmes_wasser гаряча_вод гарячої_вод гарячу_вод",
  sewage:
    "sewage sewer faeces excrement *abwasser fäkal kanalis jauche каналіз нечистот фекал стоки",
  pipe: "pipe mains hose valve riser tank stopcock *rohr *leitung *schlauch *ventil труб стояк шланг вентил підводк",
  basin: `tap. taps. faucet toilet loo. wc. sink shower bath. bathtub basin washbasin cistern flush drain plughole plumb limescale u_bend trap.
    *hahn klo. klos toilett *becken spüle. *spülung spülkast dusch *wanne *abfluss siphon armatur brause klempner verkalk
    кран змішув унітаз туалет душ. душі душов раковин умивальн мийк мийц ванна ванну ванни бачок бачк сифон злив сантех`,
  heater: `heating heat. heater radiator boiler thermostat furnace underfloor *heiz *therme kessel entlüft durchlauferh
    опал батарея батареї батарею батареях батарей. радіатор котел котл бойлер колонк термостат терморег рушникосуш`,
  socket: `socket outlet plug. plugs. plugg switch. switches fuse breaker consumer_unit junction_box electrics extension_lead rcd
    *steckdose *stecker dose. *schalter *sicherung *verteiler stromkasten zählerschrank zählerkasten elektrik fi. розет вимикач щит електрощит автомат. автомати. подовжув пробки`,
  wire: "wire wiring cable cord. flex. *kabel draht drähte stromleitung litze ader. adern дріт дрот провід. провод. провода. проводи. проводів проводк проводам кабел",
  power: "power electric volt current. *strom elektr spannung струм електр напруг",
  lamp: `light lamp bulb floodlight dark flicker motion_sensor *licht *lampe *birne *leucht latern dunkel finster flacker bewegungsmelder
    світл ламп ліхтар освітл темно темряв люстр блима мерехт`,
  lift: "lift. lifts. elevator cabin. *aufzug aufzüg *fahrstuhl kabine ліфт лифт кабін ліфті in_the_lift in_the_elevator in_this_lift im_aufzug im_fahrstuhl im_lift",
  appliance: `oven stove cooker hob. fridge refrigerator freezer dishwasher washing_machine washer dryer drier tumble microwave extractor hood. toaster kettle
    *herd *ofen *kühlschrank gefrier *maschine *spüler *trockner *dunstabzug mikrowell kochfeld ceran wasserkocher
    плита плити плиті плиту плитою духов холодильн морозил пральн пралк посудомий витяжк сушарк сушильн конфорк мікрохвил чайник`,
  door: "door. doors. gate *tür tor. двер ворот хвіртк",
  entrance: `entrance entry front_door main_door street_door outer_door building_door flat_door apartment_door back_door communal_door lobby_door my_door our_door
    *haustür *eingang *wohnungstür *hoftür *außentür *hintertür вхідн вхід вход. входу входом входа. входн двері_підїзд дверей_підїзд двері_в_підїзд двері_у_підїзд двері_квартир двері_будин парадн`,
  lock: "lock. locks. latch bolt. deadbolt cylinder closer. magnet *schloss *zylinder *riegel schnapper *schließer замок замк магніт доводчик защіпк серцевин личинк",
  key: `key. keys. fob keycard intercom buzzer doorbell bell. entryphone cctv camera code. *schlüssel *klingel *sprechanlage türöffner kamera transponder chip.
    ключ домофон чип чіп брелок дзвінок камер відеоспост`,
  masonry: `brick plaster render masonry concrete stucco stone. stones. slab rubble debris cornice tile slate cladding panel pane. glass lintel beam mortar
    *ziegel putz. *beton *stein *platte *sims schindel *scheibe glas. *fliese kachel balken mörtel *verkleidung blech trümmer
    цегл штукатур бетон камін плитк черепиц шифер карниз облиц утеплюв панел скло. скла. балк. балка уламк ліпнин бляха`,
  above: `roof facade balcon chimney gutter scaffold canopy awning parapet ledge aerial dish. skylight overhead *dach *fassade *balkon schornstein. kamin. *gerüst markise antenne *schüssel giebel
    дах покрівл фасад балкон димар ринв риштув козир парапет антен кондиціонер`,
  ceiling: "ceiling *decke стеля стелі стелю стелею перекритт",
  tree: "tree. trees. branch bough limb. *baum bäume ast. äste дерев. дерево. дерева деревом дереві. гілк гілля топол каштан",
  ice: "icicle *eiszapfen *lawine schneebrett бурул брил намерз",
  railing:
    "railing banister bannister balustrade handrail *geländer *brüstung handlauf перил поруч огорож",
  wall: "wall. walls. *wand wände *mauer стін",
  floor:
    "floor. floorboard carpet laminate parquet lino *boden teppich parkett laminat підлог підлоз килим паркет ламінат лінолеум",
  fitting: `window blind shutter hinge handle fence frame. sill cupboard step. steps. skirting seal. letterbox mailbox *fenster rolll rollad jalousie scharnier *griff klinke zaun rahmen stufe *dichtung briefkast
    вікн вікон жалюзі ролет петл ручк паркан рама сходинк підвіконн плінтус ущільн скриньк`,
  surface:
    "paint wallpaper mould mold mildew damp. draught draft stain condensation *farbe *tapete *schimmel feucht *fleck zugluft zieht. фарб шпалер цвіл плісняв грибок грибк сиріст волог плям протяг",
  dirt: `clean dirt filth trash garbage waste rubbish litter bin. bins. dump sweep swept mop vomit urine pee. poo. mess. graffiti leaves snow dust cobweb recycling grit grass lawn spinnweb rasen павутин трав покос
    putze geputzt putzfr putzd *reinig *schmutz *müll abfall *dreck *tonne gewischt wischen gefegt fegen gekehrt laub. schnee kot. urin staub *container
    прибир прибра прибер бруд сміт мили. помит миют підміт підмет баки баків контейнер сніг листя графіті сеча сечею пил. непотріб`,
  pest: "rat. rats. mice mouse cockroach pigeon wasp bedbug pest ants. ratte mäuse maus kakerlak tauben wespe ungeziefer ameise щур пацюк миші тарган голуб клоп оси. мурах",
  noise: `nois loud music party parties bark drilling stomp racket bass. tv. television drum piano quiet_hours sleep hammering thump singing violin guitar howl midnight schlafen hämmer gitarre toben gröl mitternacht спати співа барабан гітар *lärm laut. laute lautst *musik *ruhestör nachtruhe bellt bellen gebell krach. *trampel bohrt bohren gebohrt feier fernseher klavier
    шум гучн голосно музик вечірк гавк свердл перфоратор галас тупот тупа стриба телевізор тиш караоке`,
  paper: `bill invoice statement certificate contract rent. tariff price cost reading insurance copy document permit hausordnung permission lease payment deposit parking_space
    *rechnung *bescheinig *bestätig *vertrag miete. *kosten *preis ables *zählerstand versicherung kopie erlaubnis kaution stellplatz
    рахун квитанц довідк договір договор оплат тариф показник страхов копі дозвіл нарахув платіж`,
  meter: "meter *zähler лічильник",
  battery: "battery batteries batterie akku батарейк акумулятор",
  cellar:
    "cellar basement garage attic loft. *keller *garage dachboden підвал паркінг гараж горищ",
  way: `stair landing corridor hall lobby pavement sidewalk footpath path. playground *treppe *flur gehweg bürgersteig *spielplatz sandkasten einfahrt
    сход коридор підїзд тротуар майданчик доріжк`,
  room: "bathroom kitchen bedroom room. lounge flat. apartment bad. *zimmer küche wohnung. ванній кухн кімнат спальн квартир",
};

const STATES = {
  smell: `smell smelt stink stank reek odour odor whiff stench riech roch. *geruch gestank stinkt müffel muffig
    запах пахн тхне тхнут смерд сморід чути чутно несе відчува воня вонь відгонит`,
  hiss: "hiss whistl zisch pfeif шип свист сичит",
  leak: "leak escap seep *undicht leck austr ausgetret entweich витік виток витіка протік протек протеч підтік теча",
  drip: "drip trickl dribbl *tropf rinnt sicker капа крапа крапл сочит",
  flow: "running runs. flowing coming_through coming_in coming_out läuft laufen fließ тече. течет. течуть текти потекл біжит стіка",
  gush: `pour gush spray spurt squirt spew shooting stream cascad torrent fountain jet. rushing raining_in *ström *spritz schießt sprudel plätscher fontäne schwall regnet sturzbach
    ллє лиє ллют хлещ хлищ хлюп хлин фонтан цебен струмен струмін рікою потік потоком бє_вода вода_бє юшит`,
  flood: `flood under_water underwater ankle knee_deep submerg swimming floating awash filling_up wading river lake. pond. swamp inches overflow backing_up
    *schwemm *flut unter_wasser *vollgelaufen läuft_voll abgesoffen säuft knöchel knietief schwimm teich übergelaufen läuft_über rückstau
    затоп потоп топит топлят залива залило залила залили залит по_колін по_кісточ плава. плавают перелива море басейн повінь`,
  wet: "wet. soak drench sodden puddle bucket towels nass *nässt klatschnass pfütze lache. *eimer handtücher мокр намок промок калюж відр тазик миски",
  burst:
    "burst ruptur split snapped sheared blew. blown *platzt *bruch geborsten прорва прорив порив лопну лусну розірва зірва",
  broken: `broke smashed faulty damaged cracked bust. dead. failed fails defect ripped torn drilled nicked missing gone. snapped fehlt eingeschlagen зірван kaputt defekt *brochen hinüber beschädigt *rissen angebohrt erwischt ausgefallen außer_betrieb out_of_order
    злама полама вилама вибит вибил пошкод розбит трісн пробил пробит перебит вирва несправн`,
  crack: "crack. cracks. riss. risse sprung тріщин",
  spark: `spark arcing arcs. flash short_circuit shorted crackl sizzl fizz buzz. buzzes buzzing bang. popped *funk lichtbogen kurzschl blitz *knister *knall brutzel stichflamme
    іскр замикан коротит коротну тріщит тріск бахну хлопок стріля`,
  shock: `shock. shocks. shocked. zapp electrocut tingl jolt live. *stromschl schlag. schläge gewischt_bekommen eine_gewischt unter_strom kribbel elektrisier
    струмом під_напруг щипа поколю пощипу вдарил удар шарахну шандарах`,
  bare: "bare. exposed naked uncovered copper frayed chewed severed stripped sticking_out poking blank freilieg frei. ragen ragt angenagt durchtrennt kupfer isolier оголен оголи голі голий стирч обірва ізоляц",
  touch: "touch anfass angefasst berühr торка доторк торкн",
  hot: "hot. overheat glow heiß glüh гаряч грієт нагріва розжар розпеч",
  cold: "cold freez lukewarm chilly warm degrees kalt frier lauwarm grad. холодн мерзн замерз тепл градус гріют гріє",
  fall: `fall fell. collapsed dropp hit. getroffen влучи collaps crash crumbl caved toppl landed slid came_down come_down coming_down comes_down came_off coming_off come_off
    fällt *fallen *stürz *sturz bröckel *gekracht runtergekommen heruntergekommen kommt_runter rutsch umgekippt *geflogen abgeplatzt
    пада впав впал впаде упав упал випада випала випав обвал відвал сипл сипет обсип осип відпа обруш валит завали летят летит злет сповз рухн`,
  loose: `loose wobbl sagg bulg dangl hanging hangs. lean tilt bowing unstable sway detach rusted rotten gives_way gave_way coming_away pulling_away
    lose. locker wackel *wackel hängt hängen löst lösen gelöst neigt geneigt senkt wölbt schief schwank baumel *gerostet morsch
    хита розхит провис навис нахил похил просі прогну відірва відійш відшар звиса висит висят ледве_трима проіржав аварійн`,
  piece: "chunk lump piece bits. part_of *brocken *stück teile. шмат кусок куски частин",
  stuck:
    "stuck jam stopped stalled steck *stecken fest. festsitz festgef klemm stehen_geblieben stehengeblieben hängen_geblieben застря заклин зупини став. стала заблок",
  trapped:
    "trapped locked_in. locked_himself locked_herself locked_inside shut_in. imprison eingeschlossen eingesperrt gefangen замкнен замкнул зачинен_всеред у_пастц",
  inside:
    "inside in_it. in_there innen between drin darin zwischen sitz всередин усередин між. сидит сидим сиджу сидят",
  cabin: "in_the_lift in_the_elevator in_this_lift im_aufzug im_fahrstuhl im_lift ліфті",
  ajar: `unlocked ajar insecure unsecured wide_open stands_open stays_open stood_open left_open anyone anybody offen. sperrangel unverschlossen jeder. aufdrück aufgedrückt von_allein
    навстіж відчинені відкриті хто_завгодно хто_хоче будь_хто кожен без_ключ without_a_key without_a_fob offene without_key ohne_schlüssel`,
  intruder:
    "burgl break_in broken_into forced kicked stranger intruder thief stolen theft vandal einbr eingebr aufgebroch aufgehebelt eingetret fremde unbefugt obdachlos gestohlen diebstahl злом злодій крад вкра обікра сторонн чужі безхат бомж",
  blocked:
    "block. blocked clog gurgl slow pressure *stopf glucker langsam *druck засміч забит забив булька повільн напір напор тиск",
  squeak:
    "squeak creak rattl slam stiff scrap jerk hum. hums quietsch knarr klapper schleif ruckel brumm скрип грюка гуде деренч",
  ringing:
    "going_off went_off sounding ringing blaring screaming beeping heult schrillt losgegangen ausgelöst piept schlägt_alarm спрацюв верещит пищит виє",
  ill: `dizz headache nause faint cough chok drowsy sick. unwell schwindel kopfschmerz kopfweh übelkeit hust atemnot luft.
    паморо нудит нудот голова кашл задих`,
  lifeless: `unconscious drowning ertrink тоне. passed_out fainted lost_consciousness no_pulse stopped_breathing turning_blue cpr.
    bewusstlos ohnmächt reglos regungslos leblos nicht_ansprechbar kein_puls keinen_puls atemstillstand непритом знепритом без_свідом втратив_свідом втратила_свідом немає_пульс`,
  acute: `heart_attack cardiac stroke. seizure convuls overdos anaphyla allergic_reaction asthma_attack chest_pain ambulance suicid kill_himself kill_herself kill_myself
    *infarkt herzanfall herzstillstand schlaganfall krampfanfall epilep überdosis brustschmerz atemnot bekommt_keine_luft. bekomme_keine_luft. kriegt_keine_luft. erstick notarzt krankenwagen rettungswagen suizid sich_umbringen
    інфаркт інсульт серцевий_напад з_серцем людині_погано судоми епілеп передозув у_грудях задихаєт швидка_допомог швидку_допомог викличте_швидку викликали_швидку самогубств`,
  injured:
    "injur hurt. bleeding blood. wounded verletzt blutet blutung blut. кров. кровю крові. кровотеч закривавл поранен травмован",
  collapse:
    "collapsed motionless lifeless choking. unresponsive zusammengebrochen kollabiert umgekippt",
  lying: "lying lies. liegt лежить",
  weapon:
    "knife gun. pistol rifle weapon armed. machete axe. messer. waffe. waffen. bewaffn axt. ножем ножа. зброя зброє озброєн пістолет сокир гранатою",
  threat:
    "threaten kill_me. kill_us. hurt_us. hurt_me. bedroh umzubringen погрожу вбити убити",
  beating:
    "attack angegriffen beating beats. beaten hitting punched. punching fight hit_me. schlägt geschlagen бє. бють. побив побили",
  assault: `been_attacked was_attacked being_attacked been_shot was_shot assault stabbed. stabbing strangling strangled. mugged. raped. gunshot shots_fired violence. breaking_in. kicking_the_door. my_door_down. our_door_down. burglar_in.
    überfall. überfallen. raubüberfall schlägerei *prügel niedergestochen vergewalt schüsse. häusliche_gewalt gewalttät bricht_gerade einbrecher_im. einbrecher_ist einbrecher_sind burglar_is intruder_in напали. напав. бійка бійку стрілянин постріл насильств ґвалт ломиться`,
};

const CIRCUMSTANCES = {
  person: `someone somebody person people man. woman lady gentleman child kid baby son. daughter mum. mother father dad. wife husband neighbour neighbor caretaker courier
    jemand leute frau. mann. herr kind. kinder. sohn tochter mutter vater oma. opa. nachbar hausmeister *bote хтось людин люди жінк чоловік дитин діти дітей син. доньк мама бабус дідус сусід`,
  we: "im. i_am we. us. me. wir. bin. uns. ми. нас. мене",
  nobody: "nobody noone no_one empty niemand leer. keiner нікого ніхто порожн",
  help: `help urgent emergency asap immediately quick hurry danger unsafe scared 999. 112. 911. hilfe dringend notfall sofort schnell *gefahr gefährlich angst
    допомож допомог рятуйте терміново негайно швидше небезпе аварія страшно 101. 104.`,
  calling:
    "shout scream banging knock crying yelling ruft rufen schrei klopf weint крич крик стука гука плаче",
  much: `everywhere all_over whole massive huge heavy strong thick lots loads big. large spreading rising worse überall ganze komplett stark riesig groß dicht viel. massiv steigt immer_mehr
    всюди скрізь повно повний весь вся. всю. сильн велик величез густ багато дуже прибува`,
  little: `slight bit. little small tiny minor occasional sometimes no_rush no_hurry not_urgent cosmetic leicht etwas bisschen klein manchmal ab_und_zu gelegenheit eilt_nicht nicht_dringend
    трохи трішки невелик маленьк ледь іноді інколи не_терміново злегка`,
  soon: "about_to any_minute any_moment could_fall droht drohen gleich jeden_moment от_от ось_ось може_впас",
  past: `last_year last_month last_winter last_summer years_ago months_ago old. dried fixed repaired resolved thanks_for thank_you_for sorted after_the
    letztes_jahr letzten_winter vorjahr damals alte getrocknet behoben repariert erledigt danke_für dank_für торік минулого стар висох полагодил відремонтув усунул дякую_за`,
  routine: `when_is when_will when_does can_i may_i allowed question inspect test service maintenance install replace appointment schedul annual would_like
    wann darf erlaubt frage *prüf *wartung gewartet einbau montier tausch *termin jährlich übung коли_буд чи_можна питанн перевірк повірк обслуг встанов замін графік планов`,
};

/** What a thing should do. With a negation nearby, it is another concept: a door that closes, and one that does not. */
export const FUNCTIONS = {
  close: `lock. locks. latch close closing shut. shuts. shutting locking locked latching secure click catch. schließ *schließen *sperren zusperr absperr verriegel *schnapp *rastet einrast zumach zuzieh zu. ins_schloss
    abschließ зачиня зачинит закрива закрит замика замкнут фіксу защіпа притягу`,
  open: "open öffn auf. aufmach відчиня відчинит відкрива відкрити",
  leave: "get_out come_out raus heraus rauskomm befrei вийти вибрат вилізт",
  stop: "stop. turn_off turn_it_off shut_off turn_the_water abstell abgestellt stoppen abdreh zudreh aufhör перекрит зупинит",
  move: "move moving budge fährt weiter bewegt їде рухаєт рушає",
  work: "work funktion geht. gehen reagier працю вмика",
  breathe: "breath atmet atmen дихає дихат",
  rise: "get_up wake_up aufstehen wacht встати підвестис прокида",
  hold: "hold hält halten трима",
};

export const CONCEPTS: Readonly<Record<string, string>> = {
  ...THINGS,
  ...STATES,
  ...CIRCUMSTANCES,
  ...FUNCTIONS,
};
