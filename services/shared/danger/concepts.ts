/**
 * The vocabulary of the danger classifier, in English, German and Ukrainian. It maps words to concepts: things, states,
 * people and circumstances. No entry says what is dangerous, because the classifier learns that from combinations of
 * concepts. A language model wrote these lists. Run `npm run triage:train` after a change.
 *
 * The entry `leak` matches the beginning of a word, `gas.` matches a whole word, `*rohr` matches any part of a word,
 * and `_` joins the words of a phrase. If entries overlap, the longest wins, so "floodlight" is not a flood. An entry
 * may belong to several concepts.
 */

/**
 * Phrases for escaping gas, which are listed under both `gas` and `leak`. Only the longest entry matches, so "kommt
 * Gas" (gas is coming out) would otherwise lose one of these two concepts.
 */
const ESCAPING_GAS = "kommt_gas. йде_газ. іде_газ. виходить_газ. газ_виходить";
const ANYONE_CAN_ENTER = `anyone_can_walk anyone_can_enter anybody_can_walk anybody_can_enter jeder_kann_ins jeder_kann_rein jeder_kommt_rein jeder_kommt_ins
  хто_може_зайти завгодно_може_зайти хто_може_увійти`;
const CAVING_IN = `is_collapsing are_collapsing stairs_collapsed house_collapsed building_collapsed caved_in caving_in eingestürzt stürzt_ein. обвалив обвалил обвалюєт будинок_руйнуєт руйнується_будин`;

const THINGS = {
  gas: `gas. gassy propane butane methane lpg gas_bottle gasflasch gasz gasschl gasg gasl gasr gashahn gashe gasaus gasal gasm gasw gasex gasbr gastank gastherm gasleck gasaustr *erdgas propan butan gas_main
    газ. газу газом газі газа. газов загазован пропан метан балон ${ESCAPING_GAS} turn_the_gas gasalarm`,
  monoxide:
    "monoxide co_alarm co_detector co_melder co_warner *monoxid *abgas чадн угар тяги. тяга.",
  sulphur: "egg sulph sulfur eier ei. schwefel faulig яйц яєць сірк тухл",
  fire: `fire. fires. flame ablaze alight blaze. blazes blazing inferno arson smould smold ignit explod *explos verpuff torched *feuer *flamm *brand. *brände. brandes brandst brandherd selbstentzünd *kokel angezünd loder glut. *fackel lichterloh brandausbruch call_the_fire
    пожеж пожар. пожара. палає палають. зайнявс зайнялас зайнялос займання загорі вогон вогн полумя підпал тліє тліют вибух вибуховий_пристр вибухова_хвил спалахну палахк
    ruft_die_feuerwehr feuerwehr_rufen викличте_пожежн викликайте_пожежн`,
  burn: "burning burns. brennt brennen glimmt glimmen. glimmend горить горимо горят горіти brannte. brannten.",
  burnt: `burnt burned scorch charred singed melt soot. sooty blacken bonfire *brannt *schmor *kohlt *schmolz schmilz *sengt brenzlig brandger ruß. rußig rußt rußfl rußgeschw verruß
    пален горіл гар. гару гаром гарі. смал плавит плавил плавлен плавл оплав розплав підгор обгорі обгоре обгоря почорн кіптяв сажа закопч обвугл`,
  smoke:
    "smoke. smoky smokey fumes haze. hazy bin_is_smoking billow rauch verrauch *qualm *schwaden verräuch дим. диму димом димі димить димит. димн задимл задими чад. кіптит black_cloud schwarze_wolke vernebelt rauchentw",
  tobacco:
    "smoking cigar tobacco weed cannabis smoker vape barbecue bbq joss incense firework *zigarett raucher rauchen. *tabak kiff shisha grill kippe feuerwerk цигар сигарет тютюн куря курит курц палять кальян мангал шашлик недопал smoke_free i_smoke they_smoke who_smoke people_smoke kaminfeuer lagerfeuer feuerzeug feuerschale feuerstelle rauchfrei rauchverbot allowed_to_smoke",
  safety: `fire_door fire_drill fire_ext fire_esc fire_exit fire_saf fire_insp fire_insur fire_reg fire_brig fire_risk fire_haz fire_blank fire_pit fireplace extinguisher gas_saf fire_hydr fire_dep fire_station fire_lane fire_truck fire_engine fire_code fire_marsh fire_place feuergasse feuerleiter feuertreppe feuerschutz rauchabzug rauchschutz fire_bowl fire_basket
    *feuerwehr *feuerlösch *brandschutz fluchtweg пожежн вогнегас пожежонеб`,
  alarm: `alarm detector sensor siren smoke_alarm smoke_det fire_alarm *melder *warner *rauchmelder *rauchwarnmelder *feuermelder *feueralarm sirene датчик датчик_диму сигналіз сирен
    gasalarm`,
  water: `water rainwater *wasser вода води воду водою воді. водичк окріп окроп кипят water_main water_main_break`,
  noWater: "no_water. kein_wasser. немає_води. нема_води.",
  hotWater:
    "hot_water warm_water *warmwasser warmes_wasser гаряча_вод гарячої_вод гарячу_вод горячая_вод горячей_вод горячую_вод горяча_вод",
  sewage:
    "sewage sewer faeces excrement *abwasser fäkal kanalis jauche каналіз нечистот фекал стоки канализ",
  pipe: "pipe mains. hose. hoses hosepipe valve riser tank stopcock *rohr *leitung *schlauch *ventil труб стояк шланг вентил підводк water_main gas_main pipe_break",
  basin: `tap. taps. faucet toilet loo. wc. sink shower bath. bathtub basin washbasin cistern flush drain plughole plumb limescale u_bend trap.
    *hahn klo. klos toilett *becken spüle. *spülung spülkast dusch *wanne *abfluss siphon armatur brause klempner verkalk
    кран змішув унітаз туалет душ. душі душов раковин умивальн мийк мийц ванна ванну ванни бачок бачк сифон злив сантех`,
  heater: `heating heat. heater radiator boiler thermostat furnace wood_burning underfloor *heiz *therme kessel entlüft durchlauferh
    опал батарея батареї батарею батареях батарей. радіатор котел котл бойлер колонк термостат терморег рушникосуш`,
  socket: `socket outlet plug. plugs. switch. switches fuse breaker consumer_unit junction_box electrics extension_lead rcd plugged_in fi_schalter der_fi.
    *steckdose *stecker dose. *schalter *sicherung *verteiler stromkasten zählerschrank zählerkasten elektrik розет вимикач щит електрощит автомат. автомати. подовжув пробки`,
  wire: "wire wiring cable cord. flex. *kabel draht drähte stromleitung litze. litzen ader. adern дріт дрот провід. провод. провода. проводи. проводів проводк проводам кабел power_line",
  power: "power electric volt current. *strom elektr spannung струм електр напруг",
  lamp: `light lamp bulb floodlight dark flicker motion_sensor *licht *lampe *birne *leucht *latern dunkel finster flacker bewegungsmelder streetl led. *strahler *lämpchen *neonröhre
    світл ламп ліхтар освітл темно темряв люстр блима мерехт свет. света. фонар світильник індикатор`,
  lift: "lift. lifts. elevator cabin. *aufzug aufzüg *fahrstuhl kabine ліфт лифт кабіна кабіні кабіну кабіни ліфті in_the_lift in_the_elevator in_this_lift im_aufzug im_fahrstuhl im_lift",
  appliance: `oven stove cooker hob. fridge refrigerator freezer dishwasher washing_machine washer dryer drier tumble microwave extractor hood. toaster kettle the_fan. ceiling_fan exhaust_fan bathroom_fan motor. charger
    *herd *ofen *kühlschrank gefrier *maschine *spüler *trockner *dunstabzug mikrowell kochfeld ceran wasserkocher lüfter ladegerät
    плита плити плиті плиту плитою духов холодильн морозил пральн пралк посудомий витяжк сушарк сушильн конфорк мікрохвил чайник`,
  door: "door. doors. gate *tür. *türe. *türen. türs türk türg türr türb türd türa türf tor. двер ворот хвіртк",
  entrance: `entrance entry front_door main_door street_door outer_door building_door flat_door apartment_door back_door communal_door lobby_door my_door our_door
    *haustür *eingang *wohnungstür *hoftür *außentür *hintertür вхідн вхід вход. входу входом входа. входн двері_підїзд дверей_підїзд двері_в_підїзд двері_у_підїзд двері_квартир двері_будин парадн
    ${ANYONE_CAN_ENTER}`,
  lock: "lock. locks. latch bolt. deadbolt cylinder closer. magnet *schloss *zylinder *riegel schnapper *schließer замок замк магніт доводчик защіпк серцевин личинк",
  key: `key. keys. fob keycard intercom buzzer doorbell bell. entryphone cctv camera code. *schlüssel *klingel *sprechanlage türöffner kamera transponder chip.
    ключ домофон чип чіп брелок дзвінок камер відеоспост`,
  masonry: `brick plaster render masonry concrete stucco stone. stones. slab rubble debris cornice tile slate cladding panel pane. glass lintel beam. beams mortar strut. girder *querstrebe strebe. *stahlträger
    *ziegel putz. *beton *stein *platte *sims schindel *scheibe glas. *fliese kachel balken mörtel *verkleidung blech trümmer
    цегл штукатур бетон камін плитк черепиц шифер карниз облиц утеплюв панел скло. скла. балк. балка уламк ліпнин бляха`,
  above: `roof facade balcon chimney gutter scaffold canopy awning parapet ledge aerial dish. skylight overhead *dach *fassade *balkon schornstein. kamin. *gerüst markise antenne *schüssel giebel pole. lamp_post lamppost mast. *laternenmast
    дах покрівл фасад балкон димар ринв риштув козир парапет антен кондиціонер стовп вивіск`,
  ceiling: "ceiling *decke стеля стелі стелю стелею перекритт потол",
  tree: "tree. trees. branch bough limb. *baum bäume ast. äste. ästen дерев. дерево. дерева деревом дереві. гілк гілля топол каштан limbs dead_tree dead_limb dead_branch сухе_дерев сухі_дерев гілок birke. buche. eiche. fichte pappel tanne. kastanie oak. береза",
  ice: "icicle *eiszapfen *lawine schneebrett бурул брил намерз",
  railing:
    "railing banister bannister balustrade handrail *geländer *brüstung handlauf перил поруч огорож",
  wall: "wall. walls. *wand *wandteil *wandelement wände *mauer стін",
  floor:
    "floor. floorboard carpet laminate parquet lino *boden teppich parkett laminat підлог підлоз килим паркет ламінат лінолеум",
  fitting: `window blind shutter hinge handle fence frame. sill cupboard step. steps. skirting seal. letterbox mailbox *fenster rolll rollad jalousie scharnier *griff klinke zaun rahmen stufe *dichtung briefkast *klettergerüst *sitzbank schaukel wippe swing. rutschstange *maschendraht
    вікн вікон жалюзі ролет петл ручк паркан рама сходинк підвіконн плінтус ущільн скриньк гойдалк`,
  surface:
    "paint wallpaper mould mold mildew damp. draught draft stain condensation *farbe *tapete *schimmel feucht *fleck zugluft zieht. фарб шпалер цвіл плісняв грибок грибк сиріст волог плям протяг",
  dirt: `clean dirt filth trash garbage waste rubbish litter bin. bins. dump sweep swept mop vomit urine pee. poo. mess. graffiti leaves snow dust cobweb recycling grit grass lawn spinnweb rasen павутин трав покос *mülleimer *abfalleimer *scherbe bauschutt *abgeladen abgelegt entsorgt
    blitzsauber blitzblank putze geputzt putzfr putzd *reinig *schmutz *müll abfall *dreck *tonne gewischt wischen gefegt fegen gekehrt laub. schnee kot. urin staub *container
    прибир прибра прибер бруд сміт мили. помит миют підміт підмет баки баків контейнер сніг листя графіті сеча сечею пил. непотріб мусор свалк`,
  pest: "rat. rats. mice mouse cockroach pigeon wasp bedbug pest ants. ratte mäuse maus kakerlak tauben wespe ungeziefer ameise щур пацюк миші тарган голуб клоп оси. мурах",
  noise: `nois loud music party parties bark drilling stomp racket bass. tv. television drum piano quiet_hours sleep hammering thump singing violin guitar howl midnight schlafen hämmer gitarre toben gröl mitternacht спати співа барабан гітар *lärm laut. laute lautst *musik *ruhestör nachtruhe bellt bellen gebell krach. *trampel bohrt bohren gebohrt feier fernseher klavier
    шум гучн голосно музик вечірк гавк свердл перфоратор галас тупот тупа стриба телевізор тиш караоке`,
  paper: `bill invoice statement certificate contract rent. tariff price cost reading insurance copy document permit hausordnung permission lease payment deposit parking_space
    *rechnung *bescheinig *bestätig *vertrag miete. *kosten *preis ables *zählerstand versicherung kopie erlaubnis kaution stellplatz
    рахун квитанц довідк договір договор оплат тариф показник страхов копі дозвіл нарахув платіж evict kündigung mahnung anwalt штраф виселен`,
  meter: "meter *zähler лічильник",
  furniture: "mattress sofa couch curtain *matratze gardine vorhang матрац диван штор",
  food: "food toast. cake. pizza essen. kuchen. їжа їжу",
  lightning: "lightning. blitz. blitzeinschl blitzschl блискавк",
  battery: "battery batteries batterie akku батарейк акумулятор",
  cellar:
    "cellar basement garage attic loft. *keller *garage dachboden підвал паркінг гараж горищ подвал",
  way: `stair landing corridor hall lobby pavement sidewalk footpath path. playground *treppe *flur gehweg bürgersteig *spielplatz sandkasten einfahrt
    сход коридор підїзд тротуар майданчик доріжк`,
  street: `road street avenue pothole curb kerb crosswalk intersection traffic manhole gully asphalt paving sign. signs. bench *straße *radweg fahrbahn *kreuzung *ampel schlagloch schlaglöch gulli *bordstein *pflasterstein gehwegplatte *schild haltestelle fußweg waldweg feldweg der_weg. den_weg. dem_weg. schranke ave. *poller pfosten bollard *pflaster *fahrradweg zebrastreif unterführung *sinkkasten *teerdecke *asphaltdecke *straßendecke trip_haz tripp *stolper
    дорог дороз асфальт яма. ями. ямы. люк перехрест світлофор бордюр зупинк переход`,
  vehicle:
    "car. cars. bike bicycle truck parked auto. autos *fahrrad *fahrräd fahrzeug pkw geparkt автомоб авто. велосипед парку",
  hedge:
    "hedge bush shrub weeds nettle overgrow trim prun cut_back *hecke *busch *büsch *strauch *sträuch brombeer brennnessel brennessel unkraut bewuchs *wachsen *schneiden rückschnitt кущ бурян кропив обріз підріз",
  room: "upstairs downstairs bathroom kitchen bedroom room. lounge flat. apartment bad. *zimmer küche wohnung. ванній кухн кімнат спальн квартир",
};

const STATES = {
  smell: `smell smelt stink stank reek odour odor whiff stench riech roch. *geruch gestank stinkt müffel muffig pong. pongs mief
    запах пахн тхне тхнут смерд сморід чути чутно несе відчува воня вонь відгонит`,
  hiss: "hiss whistl zisch pfeif шип свист сичит",
  leak: `leak escap seep *undicht leck *leck. *leckage gasleck gasaustr austr *austritt *ausström ausgetret entweich витік виток витіка протік протек протеч підтік теча
    ${ESCAPING_GAS} tritt_aus. strömt_aus. coming_out_under coming_out_from_under`,
  drip: "drip trickl dribbl *tropf rinnt sicker капа крапа крапл сочит",
  flow: "running runs. flowing coming_through coming_in coming_out läuft fließ тече. течет. течь. течуть текти потекл біжит стіка",
  gush: `pour gush squirt spew cascad torrent raining_in *spritz sprudel plätscher fontäne schwall sturzbach spurt. spurted spurting spurts *strömt *strömen regnet_rein regnet_es_rein waterfall wasserfall
    ллє лиє ллют хлещ хлищ хлюп хлин цебен струмен струмін рікою потоком бє_вода вода_бє юшит фонтаном водоспад`,
  flood: `flood under_water underwater knee_deep submerg awash wading overflow ankle_deep knöcheltief knöchelhoch flooded flooding land_unter
    *schwemm *flut *flutschad unter_wasser *vollgelaufen läuft_voll abgesoffen säuft knietief übergelaufen läuft_über rückstau
    затоп потоп топить. топит. топлят залива залило залила залили залит по_колін по_кісточ плава. плавают перелива повінь затапл підтоп залиття`,
  spill: `water_everywhere water_is_everywhere hot_water_everywhere water_all_over sewage_everywhere sewage_all_over
    überall_wasser. überall_ist_wasser. überall_steht_wasser. überall_läuft_wasser. wasser_überall wasser_steht_überall wasser_läuft_überall voller_wasser.
    всюди_вода скрізь_вода повсюди_вода вода_всюди вода_скрізь вода_повсюди повно_води`,
  wet: "wet. soak drench sodden puddle bucket towels nass *nässt klatschnass pfütze lache. *eimer handtücher мокр намок промок калюж відро. відра. відер відрами тазик миски",
  burst:
    "burst ruptur split snapped sheared blew. blown *platzt *bruch geborsten прорва прорив порив лопну лусну розірва зірва прорыв water_main_break pipe_break",
  broken: `broke smashed faulty damaged cracked bust. dead. failed fails defect burning_out burns_out ripped torn drilled nicked missing gone. snapped fehlt eingeschlagen зірван kaputt defekt *brochen hinüber beschädigt *rissen angebohrt erwischt ausgefallen außer_betrieb out_of_order zerstört destroyed *astbruch
    злама полама вилама вибит вибил пошкод розбит трісн пробил пробит перебит вирва несправн прогнил згнил`,
  crack: "crack. cracks. riss. risse sprung тріщин",
  spark: `spark. sparks sparki sparked arcing arcs. short_circuit shorted blitzeinschl blitzschl sizzl *funken funke. funkt. *funkte gefunkt lichtbogen kurzschl brutzel stichflamme
    іскр замикан коротит коротну тріщит тріск бахну хлопок искрит`,
  shock: `zapped zaps zapping electrocut tingl *stromschl gewischt_bekommen eine_gewischt unter_strom kribbel elektrisier electric_shock got_a_shock get_a_shock me_a_shock got_shocked einen_schlag. elektrischen_schlag you_a_shock
    струмом під_напруг щипа поколю пощипу шарахну шандарах током`,
  bare: "bare. exposed uncovered frayed chewed severed stripped freilieg angenagt durchtrennt isolier оголен оголи голі. голий стирч обірва ізоляц",
  touch: "touch anfass angefasst berühr торка доторк торкн",
  hot: "hot. overheat glow heiß. heiße glüh гаряч грієт нагріва розжар розпеч",
  cold: "cold freez lukewarm chilly warm degrees kalt frier lauwarm grad. холодн мерзн замерз тепл градус гріют гріє",
  fall: `fall. falls falling fell. collapsed dropped dropping. hit. getroffen влучи collaps crash crumbl caved toppl landed slid. sliding came_down come_down coming_down comes_down came_off coming_off come_off zu_fallen could_fall could_collaps umkipp
    fällt *fallen *draufgefallen *astabbruch *absturzgef *einsturzgef *umsturzgef *stürz *sturz bröckel *gekracht runtergekommen heruntergekommen kommt_runter kommen_runter rutsch umgekippt *geflogen abgeplatzt
    пада впав впал впаде упав упал випада випала випав обвал відвал сипл сипет обсип осип відпа обруш валит завали летят летит злет сповз рухн впасти може_впас можуть_впас
    ${CAVING_IN} breaking_off`,
  caving: CAVING_IN,
  loose: `loose wobbl sagg bulge bulging dangl hanging hangs. lean. leans leaning leaned tilt bowing unstable sway detach rusted rotten gives_way gave_way coming_away pulling_away *absturzgef *umsturzgef *einsturzgef abgestorben dead_tree dead_limb dead_branch by_a_thread uproot propped_up precarious entwurzel absterbend hängt_nur_noch angebrochen dead_branches
    lose. locker wacklig wackel *wackel hängt hängen löst_sich sich_löst neigt geneigt senkt wölbt schief schwank baumel *gerostet morsch
    хита розхит провис навис нахил похил просі прогну відірва відійш відшар звиса висит висят ледве_трима проіржав проржав аварійн сухе_дерев сухі_дерев надлом`,
  piece:
    "chunk lump piece bits. part_of *brocken stücke ein_stück großes_stück teile. шмат кусок куски частин",
  stuck: `stuck jam. jams jammed jamming stopped stalled steck *stecken fest. festsitz festgef klemm stehen_geblieben stehengeblieben hängen_geblieben застря заклин зупини став. стала заблок
    jammed_in.`,
  trapped: `trapped locked_in. locked_himself locked_herself locked_inside shut_in. eingeschlossen eingesperrt gefangen. замкнен замкнул зачинен_всеред у_пастц
    let_me_out let_us_out holt_mich_hier holt_uns_hier lasst_mich_raus lasst_uns_raus ми_застрягли я_застряг`,
  pinned: `is_pinned pinned_under pinned_against buried_under eingeklemmt eingequetscht ist_verschüttet sind_verschüttet wurde_verschüttet
    затисну затисло затисла придавил придавлен притисло прищем защемил`,
  inside:
    "inside in_it. in_there innen. drin darin sitze. sitzt sitzen. всередин усередин сидит сидим сиджу сидят",
  cabin: "in_the_lift in_the_elevator in_this_lift im_aufzug im_fahrstuhl im_lift ліфті",
  ajar: `unlocked ajar insecure unsecured wide_open stands_open stays_open stood_open left_open off_its_hinges sperrangel unverschlossen aufdrück aufgedrückt von_allein
    навстіж відчинені хто_завгодно хто_хоче будь_хто без_ключ without_a_key without_a_fob without_key ohne_schlüssel ${ANYONE_CAN_ENTER}`,
  intruder:
    "burgl break_in broken_into kicked stranger intruder thief stolen theft vandal einbruch einbrech eingebr aufgebroch aufgehebelt eingetret fremde unbefugt obdachlos gestohlen diebstahl злом злодій крад вкра обікра сторонн чужі безхат бомж",
  blocked:
    "block. blocked clog gurgl slow pressure *stopf glucker langsam *druck засміч забит забив булька повільн напір напор тиск plugged.",
  squeak:
    "squeak creak rattl slam stiff scrap jerk hum. hums quietsch knarr klapper schleif ruckel brumm скрип грюка гуде деренч",
  ringing:
    "going_off went_off sounding ringing blaring screaming beeping heult schrillt losgegangen ausgelöst piept schlägt_alarm спрацюв верещит пищит виє",
  ill: `dizz headache nause faint cough chok drowsy sick. unwell schwindel kopfschmerz kopfweh übelkeit hust atemnot keine_luft kaum_luft
    паморо нудит нудот голова кашл задих`,
  lifeless: `unconscious drowning ertrink passed_out fainted lost_consciousness no_pulse stopped_breathing turning_blue cpr.
    bewusstlos ohnmächt reglos regungslos leblos nicht_ansprechbar kein_puls keinen_puls atemstillstand непритом знепритом без_свідом втратив_свідом втратила_свідом немає_пульс`,
  acute: `heart_attack cardiac stroke. seizure convuls overdos anaphyla allergic_reaction asthma_attack chest_pain ambulance suicid kill_himself kill_herself kill_myself
    infarkt *herzinfarkt *hirninfarkt herzanfall herzstillstand schlaganfall krampfanfall epilep überdosis brustschmerz atemnot bekommt_keine_luft. bekomme_keine_luft. kriegt_keine_luft. erstick notarzt krankenwagen rettungswagen suizid sich_umbringen
    інфаркт інсульт серцевий_напад з_серцем людині_погано судоми епілеп передозув у_грудях задихаєт швидка_допомог швидку_допомог викличте_швидку викликали_швидку самогубств
    need_a_doctor. needs_a_doctor. call_a_doctor. chest_hurts swallowed_bleach drank_bleach was_run_over been_run_over got_run_over brauche_einen_arzt. brauchen_einen_arzt. braucht_einen_arzt. dringend_einen_arzt. schnell_einen_arzt. ruft_einen_arzt. vergiftung reiniger_getrunken tabletten_geschluckt
    потрібен_лікар потрібна_швидка викликайте_швидку отруїв отруїл мені_погано мені_дуже_погано стало_погано мамі_погано збила_машина машина_збила
    broken_my_leg broken_my_arm broken_my_hip broke_my_leg broke_my_arm broken_her_hip broken_his_hip broke_his_leg broke_her_leg hip_is_broken
    bein_gebrochen arm_gebrochen hüfte_gebrochen зламав_ногу зламала_ногу зламав_руку зламала_руку
    чоловікові_погано чоловіку_погано жінці_погано дитині_погано бабусі_погано дідусеві_погано татові_погано`,
  injured:
    "hurt. bleeding blood. wounded verletzt blutet blutung blut. кров. кровю крові. кровотеч закривавл поранен травмован blutüberströmt injur",
  collapse:
    "collapsed motionless lifeless choking. unresponsive zusammengebrochen kollabiert umgekippt liegt_hilflos hilflose_person hilflos_am hilflos_auf hilflos_im",
  // Words that always mean that a person has fallen. A verb such as "fell" may also be about an object, so `senses.ts`
  // decides its meaning from the context.
  fallen:
    "hingefallen hingestürzt gestürzte_person person_gestürzt treppensturz treppe_hinunter_gestürzt treppe_runter_gefallen treppe_runtergefallen treppe_gestürzt",
  lying: "lying lies. liegt лежить",
  weapon: `knife gun. pistol rifle weapon armed. machete axe. messer. waffe. waffen. bewaffn axt. ножем ножа. зброя зброє озброєн пістолет сокир гранатою
    *schusswaffe *stichwaffe *küchenmesser messerangriff messerattack pistole revolver gewehr. baseballschläger має_ніж дістав_ніж тримає_ніж`,
  threat: `threaten kill_me. kill_us. hurt_us. hurt_me. bedroh umzubringen погрожу вбити убити
    death_threat umbringen. abstechen mich_töten uns_töten zu_töten morddroh drohungen погроз розправою вбє. вбю. зарізати заріже`,
  beating: `attack angegriffen beating beats. beaten hitting punched. punching fight hit_me. schlägt geschlagen бє. бють. побив побили
    angriff. messerangriff messerattack greift_mich greift_uns schlägen. напад. нападає`,
  assault: `been_attacked was_attacked being_attacked been_shot was_shot assault stabbed. stabbing strangling strangled. mugged. raped. gunshot shots_fired breaking_in. kicking_the_door. my_door_down. our_door_down. burglar_in. domestic_violence
    überfall. überfallen. hund_angefallen raubüberfall schlägerei *prügel niedergestochen vergewalt schüsse. häusliche_gewalt gewalttätig gewalttäter bricht_gerade einbrecher_im. einbrecher_ist einbrecher_sind burglar_is intruder_in напали. напав. бійка бійку стрілянин постріл насильств ґвалт ломиться ломляться вламуєт вламуют вдираєт вдирают
    being_threatened been_threatened was_threatened someone_is_shooting somebody_is_shooting they_are_shooting was_robbed been_robbed being_robbed choking_me choking_her
    wird_bedroht wurde_bedroht bedroht_worden wird_geschossen wurde_geschossen angeschossen messerstech messerstich erstochen ausgeraubt würgt. gewürgt einbrecher_in.
    стріляють грабіжник пограбували пограбував грабують душить_мене мене_душить її_душить порізали_ножем мене_вдарив. вдарив_мене мене_ударив.
    werde_angegriffen wurde_angegriffen angegriffen_worden нього_ніж. неї_ніж. they_are_fighting wurde_geschlagen werde_geschlagen
    schlägt_mich. mich_schlägt hitting_me. beating_me. hits_me.`,
};

const CIRCUMSTANCES = {
  person: `someone somebody person people woman lady gentleman child kid. kids baby son. daughter mum. mother father dad. wife husband neighbour neighbor caretaker courier he. she. guy. bloke girl boy. a_man. the_man. old_man. elderly_man. young_man. this_man. some_man. man_is. man_has. man_with.
    jemand leute frau. mann. herr. herrn kind. kinder. sohn tochter mutter vater oma. opa. nachbar hausmeister *bote хтось людин люди жінк чоловік дитин діти дітей син. доньк мама бабус дідус сусід
    tenant. resident. pensioner grandma grandmother granny grandpa grandad grandfather mom. toddler worker.
    mieter. mieterin bewohner senior rentner dame. junge. mädchen arbeiter. großmutter großvater mama. papa. мешкан пенсіонер тато. батько дружин хлопчик хлопець дівчин робітник`,
  we: "i_am we. us. me. wir. bin. uns. ми. нас. мене",
  body: "my_leg my_arm. my_hand. my_finger my_foot. my_hip. his_leg his_arm. his_hand. her_leg her_arm. her_hand. her_hip. bein. fuß. hand. finger. ногу. руку. палець пальці",
  nobody: "nobody noone no_one empty niemand leer. keiner нікого ніхто порожн",
  help: `help urgent emergency asap immediately quick hurry danger unsafe scared hilfe dringend notfall sofort schnell *gefahr gefährlich angst
    допомож допомог рятуйте терміново негайно швидше небезпе аварія страшно
    call_999. call_112. call_911. called_999. called_112. called_911. ring_999. dial_911. ruft_112. ruft_die_112. 112_anruf 112_rufen 112_gerufen дзвоніть_101. дзвоніть_104. дзвоніть_112. викличте_101. викличте_104.`,
  calling:
    "shout scream banging knock crying yelling ruft rufen schrei. schreie schreit. klopf weint крич крик стука гука плаче",
  much: `everywhere all_over whole massive huge heavy strong thick lots loads big. large spreading rising worse überall ganze komplett stark riesig groß dicht viel. massiv steigt immer_mehr
    всюди скрізь повно повний весь вся. всю. сильн велик величез густ багато дуже прибува`,
  little: `slight bit. little small tiny minor occasional sometimes no_rush no_hurry not_urgent cosmetic leicht etwas bisschen klein manchmal ab_und_zu gelegenheit eilt_nicht nicht_dringend
    трохи трішки невелик маленьк ледь іноді інколи не_терміново злегка`,
  soon: "about_to any_minute any_moment could_fall droht drohen *absturzgef *einsturzgef *umsturzgef gleich. jeden_moment от_от ось_ось може_впас можуть_впас could_collaps будь_який_момент будь_якої_миті будь_яку_мить",
  past: `last_year last_month last_winter last_summer years_ago months_ago dried fixed repaired resolved thanks_for thank_you_for sorted after_the last_years letzten_jahr letztem_jahr letzten_monat vor_jahren
    letztes_jahr letzten_winter vorjahr damals getrocknet behoben repariert erledigt danke_für dank_für торік минулого минулої висох полагодил відремонтув усунул дякую_за`,
  old: "old. alte стар",
  supposed: `if. in_case whenever before_some could_get will_get would_be wenn. im_falle bei_regen wäre якщо у_разі в_разі у_випадку после_дожд після_дощ если в_случае matter_of_time sooner_or_later going_to_get gets_hurt oft. often every_time get_hurt be_hurt get_injured gets_injured be_injured`,
  rain: "rain. rains. rainfall downpour regen. regenf regenw starkregen дощ дожд злива зливи ливн",
  news: `government minister troops military army rebel guerrilla terrorism nuclear politic president war_in regierung soldaten politi koalition provinz bevölkerung krieg. уряд політи президент`,
  routine: `when_is when_will when_does can_i may_i allowed question inspect test service maintenance install replace appointment schedul annual would_like
    wann darf erlaubt frage *prüf *wartung gewartet einbau montier tausch *termin jährlich übung коли_буд чи_можна питанн перевірк повірк обслуг встанов замін графік планов`,
};

/**
 * Concepts (groups of words with one meaning) for what a thing or person should be able to do. Near a negation, the
 * concept's name gets the prefix `not-`. So "the door doesn't close" gives `not-close` instead of `close`.
 */
export const ACTION_CONCEPTS = {
  close: `lock. locks. latch close closing shut. shuts. shutting locking locked latching secure click catch. schließ *schließen *sperren zusperr absperr verriegel *schnapp *rastet einrast zumach zuzieh zu. ins_schloss
    abschließ зачиня зачинит закрива закрит замика замкнут фіксу защіпа притягу`,
  open: "open öffn auf. aufmach відчиня відчинит відкрива відкрити",
  leave:
    "get_out come_out raus. rauskomm rauszukomm rausgeh rauslass raushol heraus. herauskomm rauskomm befreien. befreit_uns вийти вибрат вилізт let_us_out let_me_out випустіть",
  stop: "stop. turn_off turn_it_off shut_off turn_the_water abstell abgestellt stoppen abdreh zudreh aufhör перекрит зупинит turn_the_gas",
  move: "move moving budge fährt weiter bewegt їде рухаєт рушає rührt regt.",
  work: "work funktion geht. gehen reagier працю вмика respond react answer antwortet реагу відповіда відгук",
  breathe: "breath atmet atmen дихає дихат",
  rise: "get_up wake_up aufstehen wacht встати підвестис прокида",
  hold: "hold hält halten трима",
};

const ELECTRICS = "socket wire power meter appliance heater";
const INDOORS = "room cellar way floor ceiling";

/**
 * Words with several meanings. In each row, the words (`entries`) stand for the `concept` only if one of the `partners`
 * concepts occurs nearby. For example, "live" means an electric `shock` only near `wire` or `socket`.
 */
export const AMBIGUOUS_ENTRIES: readonly [
  concept: string,
  entries: string,
  partners: string,
][] = [
  [
    "shock",
    "shock. shocks. shocked. jolt schlag. schläge. удар. ударил вдарил",
    `${ELECTRICS} touch basin lamp railing`,
  ],
  [
    "shock",
    "is_live. are_live. be_live. its_live. feels_live. still_live. gone_live.",
    `${ELECTRICS} touch basin lamp railing pipe fitting door`,
  ],
  ["shock", "live.", "wire socket"],
  [
    "spark",
    "flash. flashes flashed blitz. blitze blitzt geblitzt bang. pop. popped *knall buzz. buzzes buzzing fizz стріля спалах",
    `${ELECTRICS} smoke burnt`,
  ],
  ["spark", "went_bang popped geknallt", `${ELECTRICS} lamp battery`],
  ["spark", "flashing", "socket wire"],
  [
    "spark",
    "struck strike hit. eingeschlagen schlug schlägt getroffen вдарил ударил влучи",
    "lightning",
  ],
  ["spark", "crackl *knister", `${ELECTRICS} smoke burnt smell lamp wall ceiling hot`],
  [
    "bare",
    "frei. ragen. ragt. blank naked copper kupfer poking sticking_out",
    "wire socket",
  ],
  ["fire", "entzünd", "dirt smoke smell battery appliance tobacco furniture"],
  [
    "person",
    "man.",
    "collapse lying injured weapon threat beating calling stuck lift fall rise breathe",
  ],
  ["flow", "laufen", "water sewage pipe basin heater wet ceiling cellar"],
  ["fall", "downed down_across down_on. is_down. are_down.", "wire"],
  ["acute", "angefahren überfahren", "person injured"],
  [
    "pinned",
    "caught_in. caught_under caught_between jammed_in. crushed",
    "door lift body",
  ],
  ["burnt", "gone_up", "dirt"],
  ["leak", "leek", "gas water pipe"],
  ["burnt", "black. brown. schwarz. чорна.", "socket"],
  ["gas", "unlit", "appliance heater"],
  [
    "gush",
    "spray stream jet. rushing shooting schießt потік.",
    "water sewage pipe basin heater gas",
  ],
  ["gush", "fountain raining regnet фонтан", "pipe basin heater ceiling room cellar"],
  ["flood", "inches inch. ankle knöchel filling_up backing_up", "water sewage wet basin"],
  [
    "flood",
    "swimming floating river. lake. pond. swamp schwimm teich. море. озеро. річка. басейн ein_see. a_pool. paddling",
    INDOORS,
  ],
  [
    "loose",
    "gelöst lösen loser. loses. losen.",
    "masonry above ceiling railing piece wire tree",
  ],
  ["masonry", "rendering", "fall loose"],
  ["fall", "almost_hit nearly_hit geweht wehte", "masonry piece ice"],
  [
    "assault",
    "breaking_into to_break_in einzubrechen bricht_in. bricht_bei. bricht_ein. bricht_jemand brechen_in. brechen_bei.",
    "person intruder help",
  ],
  ["inside", "between zwischen між.", "lift stuck loose"],
  [
    "ajar",
    "anyone anybody jeder. кожен offen. offene відкриті",
    "door entrance lock close wire socket",
  ],
  ["intruder", "force. forced", "door entrance lock fitting"],
  ["lifeless", "тоне.", "person"],
  ["we", "im.", "stuck trapped inside"],
  ["we", "i. ich. я.", "threat pinned"],
  ["we", "mich. mir. мені. нам.", "threat beating weapon pinned"],
  ["assault", "angegriffen", "person we way cellar room help"],
  ["person", "er. ihn. він. вона. нього. неї.", "threat beating weapon"],
  ["threat", "droht drohte gedroht загрожу", "weapon beating"],
  ["rise", "hoch. hochkomm", "fall fallen lying"],
];

/**
 * Harmless words and phrases that happen to contain a word of the danger vocabulary. The longest match wins, so listing
 * "eggplant" here keeps it from matching "egg" (as in the smell of rotten eggs).
 */
export const UNRELATED_ENTRIES = `flamenco *flammat *flammab cease_fire fire_away eggplant eggshell watermelon water_fountain a_pool_table spray_paint wireless lighter flashlight
  gateway rendering ledger fall_asleep fell_asleep trip_and_fall slip_and_fall fall_hazard last_fall. this_fall. the_fall. *flutter floodgate personal personnel ambulance_service
  gefeuert feuerte. feuerten *sonnenbrand *weinbrand *obstbrand *wundbrand hildebrand hillebrand herbrand rebrand firebrand brand_new brand_in_the. brand_in_town *kostenexplos *preisexplos *mietenexplos *anleitung *umleitung *begleitung *bauleitung *geschäftsleitung *weiterleitung *ventilat drahtlos drahtesel *pflicht *schlicht betont. betonte. betonten. *baustein *festplatte
  fell_ill fallen_ill fell_sick fallen_sick fell_behind fallen_behind fallen_asleep fell_in_love fallen_in_love fell_for. fallen_for. fell_out_with fallen_out_with
  schlägt_vor. vorgeschlagen schlägt_mir schlägt_uns не_йде_газ не_іде_газ мені_погано_чу мені_погано_вид allen_wolken_gefallen in_angriff потрібна_швидка_консульт потрібна_швидка_відповід
  hingeh hingeg hingew hingest hingeri *farbeimer *verdacht *gedacht dachte. dachten. dachtest *deckel *entdeck baumaß baumater baumarkt baumasch baumeister baumwoll baumängel *wander *wandel *wandl *wandt *aufwand *einwand
  *zahlungseingang *posteingang *ortseingang *wasserstoff lecker austral austria austrag *flutlicht *flutsch *heimer *abbruch *ausbruch *umbruch *durchbruch bürste. bürsten splitter
  *aufgefallen *auffallen *entfallen *anfallen *angefallen gut_gefallen jeden_fall keinen_fall der_fall. diesem_fall *sturzgefahr rutschig rutsche. rutschgef
  *versteck *besteck *angebote *verbote roboter persönlich branntwein spritze. spritzen_liegen hochwasserschutz almost_hit nearly_hit opfer_fallen schließlich friendly_fire gefällt затопт похилого водител водиц вентиляц поручи вибухов`;

/**
 * The concepts in THINGS that are substances. Naming an object, such as a lamp, is harmless, but merely naming a
 * substance can report a problem, as in "Wasser im Keller" (water in the cellar). So they don't count as objects.
 */
const SUBSTANCES = ["gas", "burnt", "water", "sewage"];
export const isObjectConcept = (concept: string): boolean =>
  concept in THINGS && !SUBSTANCES.includes(concept);

export const CONCEPTS: Readonly<Record<string, string>> = {
  ...THINGS,
  ...STATES,
  ...CIRCUMSTANCES,
  ...ACTION_CONCEPTS,
};
