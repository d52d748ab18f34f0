/**
 * The built-in thesaurus of topics from life in a building. It was written by an AI model. Each line lists the synonyms
 * for one concept, as English | German | Ukrainian.
 * Words are in their base form, and a form with a different stem is listed too. German compounds of listed words need
 * no entry. `_` joins the words of a phrase. A phrase is recognised only in a query, which then searches for the single
 * words of the phrase's line.
 */

const BUILDING = `
lift elevator | aufzug fahrstuhl lift | ліфт підйомник
stairs staircase stairwell stairway landing | treppe treppenhaus hausflur stiege stiegenhaus aufgang | сходи сходовий сходинка
hallway corridor hall lobby foyer | flur hausflur korridor diele foyer | коридор вестибюль хол тамбур передпокій
entrance entry doorway front_door | eingang haustür hauseingang | вхід входу вхідний під'їзд парадне
exit | ausgang notausgang fluchtweg | вихід виходу евакуація
door | tür | двері дверний дверима
gate barrier | tor schranke pforte | ворота воріт шлагбаум хвіртка
driveway | einfahrt zufahrt ausfahrt | в'їзд заїзд виїзд заїхати проїзд
basement cellar | keller untergeschoss souterrain | підвал льох цоколь підвальний
attic loft | dachboden speicher dachgeschoss | горище мансарда
roof rooftop roofing roofer | dach dächer dachdecker | дах покрівля покрівельник
gutter downpipe | dachrinne regenrinne fallrohr | ринва водостік водостоку
facade frontage cladding | fassade außenwand | фасад
wall | wand mauer | стіна
ceiling | decke zimmerdecke | стеля
floor storey | etage stockwerk stock geschoss erdgeschoss obergeschoss | поверх поверсі
flooring parquet laminate floorboard | boden fußboden parkett laminat | підлога підлозі паркет ламінат
carpet rug doormat | teppich fußmatte | килим килимок килимка
tile grout | fliese kachel fuge | плитка кахель
window pane glazing | fenster scheibe verglasung | вікно вікон шибка склопакет
sill windowsill | fensterbank fensterbrett | підвіконня
blinds shutter curtain | rollladen rollo jalousie vorhang gardine | жалюзі ролета штора
awning parasol | markise sonnenschutz sonnenschirm | маркіза навіс
balcony loggia terrace patio | balkon loggia terrasse | балкон лоджія тераса
railing handrail banister | geländer handlauf | поручні перила поруччя
ramp | rampe | пандус
wheelchair disabled disability accessible step_free | rollstuhl barrierefrei behindert rollator | інвалід інвалідний інвалідність маломобільний колісний інвалідний_візок інвалідного_візка крісло_колісне
flat apartment | wohnung apartment appartement | квартира помешкання житло оселя
room | zimmer raum | кімната приміщення
kitchen kitchenette | küche | кухня кухонний
bathroom | badezimmer | ванна санвузол
bedroom | schlafzimmer | спальня
lounge living_room | wohnzimmer stube | вітальня
clubroom community_room common_room party_room | gemeinschaftsraum partyraum gemeindesaal saal | зала актова
storeroom storage shed | abstellraum lager schuppen kellerabteil | комора кладовка сарай
workshop | werkstatt hobbyraum | майстерня
office | büro geschäftsstelle | офіс контора
courtyard yard backyard | hof innenhof hinterhof | двір двору подвір'я прибудинковий
garden lawn grass | garten rasen wiese grünfläche | сад газон трава
tree branch poplar oak | baum ast | дерево гілка гілля тополя
hedge bush shrub | hecke busch strauch | кущ живопліт чагарник
flower flowerbed plant | blume beet pflanze | квіти квітка клумба рослина вазон
leaves foliage | laub blätter | листя
fence | zaun | паркан огорожа
bench | sitzbank parkbank | лавка лавочка
playground swing sandpit sandbox play_area | spielplatz schaukel sandkasten rutsche | майданчик гойдалка пісочниця гірка
pavement sidewalk footpath path | gehweg bürgersteig fußweg trottoir | тротуар доріжка хідник
street road | straße fahrbahn | вулиця дорога
scaffolding scaffold | gerüst baugerüst | риштування
insulation insulate | dämmung dämmen isolierung | утеплення утеплити теплоізоляція
chimney flue chimney_sweep | schornstein kamin schornsteinfeger kaminkehrer rauchfangkehrer | димар димохід димоходу сажотрус
shelter bunker air_raid | schutzraum bunker luftschutz | укриття сховище бомбосховище
siren alarm alert | sirene alarm warnung | сирена тривога сигналізація
asbestos | asbest | азбест
`;

const SERVICES = `
heating heat heater radiator warm | heizung heizen heizkörper heizperiode warm wärme fernwärme | опалення опалювальний тепло радіатор батарея гріти
boiler furnace | kessel therme boiler durchlauferhitzer | котел котла бойлер котельня колонка
thermostat valve stopcock | thermostat ventil absperrhahn haupthahn | термостат вентиль клапан
cold freezing chilly | kalt kälte frieren | холодний холод мерзнути
temperature degree | temperatur grad | температура градус
bleed | entlüften | розповітрити стравити
water | wasser trinkwasser | вода водопостачання водоканал
tap faucet | wasserhahn armatur hahn | кран змішувач
pipe plumbing riser | rohr leitung steigleitung | труба стояк трубопровід
drain sink basin sewer sewage plughole | abfluss abflüsse spüle waschbecken kanalisation abwasser siphon gully | каналізація злив раковина мийка умивальник
toilet loo lavatory wc flush cistern | toilette klo wc spülung spülkasten | туалет унітаз вбиральня бачок
shower bath bathtub | dusche badewanne wanne duschen | душ ванна
blocked clogged blockage clog unblock | verstopft verstopfung | засмічення забитися забитий засмітитися
leak drip leaky seep | leck undicht tropfen lecken rohrbruch | протікання протікати текти тече теча капати прорив
flood | überschwemmung hochwasser wasserschaden überflutet | затоплення затопити потоп залити
damp moisture humidity condensation | feucht feuchtigkeit nässe kondenswasser | волога вологість сирість конденсат
mould mold mildew fungus mouldy moldy | schimmel stockflecken schimmeln | пліснява цвіль грибок грибка
ventilation ventilate airing vent fan | lüftung lüften lüfter belüftung ventilator | вентиляція провітрювати провітрювання витяжка
aircon air_conditioning air_conditioner | klimaanlage klimagerät | кондиціонер
limescale | kalk wasserhärte | накип жорсткість
legionella | legionellen | легіонела
pump | pumpe | насос помпа
gas | gas erdgas | газ газовий газопостачання
electricity power electric electrical | strom elektrizität elektrisch elektro | електроенергія електрика світло струм електропостачання
blackout outage power_cut power_failure | stromausfall stromabschaltung | блекаут знеструмлення відключення
fuse breaker fusebox fuse_box | sicherung sicherungskasten | запобіжник щиток щитку пробки
socket outlet plug | steckdose stecker | розетка
cable wire wiring | kabel verkabelung | кабель дріт проводка
light lighting lamp bulb lightbulb light_bulb | licht lampe beleuchtung leuchte glühbirne leuchtmittel | світло освітлення лампа лампочка ліхтар світильник
generator backup_power | generator notstrom aggregat | генератор
fuel diesel petrol | kraftstoff diesel benzin heizöl | пальне паливо дизель бензин солярка
solar photovoltaic | solar photovoltaik solaranlage balkonkraftwerk | сонячний
battery | batterie akku | батарейка батарейок акумулятор
meter | zähler | лічильник водомір
reading | zählerstand ablesung ablesen | показники показання покази
consumption usage | verbrauch | споживання
internet wifi broadband fibre fiber router wlan | internet wlan glasfaser dsl breitband router | інтернет вайфай оптоволокно роутер провайдер
tv television telly | fernsehen fernseher kabelanschluss | телебачення телевізор
satellite antenna aerial dish | satellit sat antenne schüssel parabolantenne | антена супутниковий тарілка
intercom buzzer doorbell bell entryphone | klingel gegensprechanlage sprechanlage türöffner | домофон
key fob keycard | schlüssel chip transponder | ключ брелок чіп чип таблетка
lock locksmith padlock locked_out lock_out | schloss schlüsseldienst ausgesperrt aussperren zylinder | замок замка серцевина
remote remote_control | fernbedienung handsender | пульт
code pin password passcode | code passwort kennwort pin | код пароль
camera cctv surveillance video footage | kamera videoüberwachung überwachung video | камера відеоспостереження відео відеонагляд
detector smoke_alarm smoke_detector fire_alarm | rauchmelder rauchwarnmelder feuermelder brandmelder melder | датчик сповіщувач детектор
fire blaze | feuer brand brennen brandschutz | пожежа вогонь пожежний
extinguisher | feuerlöscher | вогнегасник
letterbox mailbox postbox mail | briefkasten briefkästen | скринька пошта поштовий
parcel package delivery courier | paket päckchen lieferung sendung zusteller paketbote | посилка доставка кур'єр пакунок бандероль
locker | packstation schließfach | поштомат
nameplate name_tag name_plate label | namensschild schild schilder | табличка
noticeboard notice_board bulletin_board | aushang schwarzes_brett | оголошення
laundry washer washing laundrette laundromat washing_machine | wäsche waschküche waschmaschine waschraum waschkeller waschsalon | пральня прання прати пральний пральна_машина
dryer drier clothesline | trockner trockenraum wäscheleine | сушарка сушка сушити
dishwasher | spülmaschine geschirrspüler | посудомийка посудомийний
fridge refrigerator freezer | kühlschrank gefrierschrank | холодильник морозилка
cooker stove oven hob | herd backofen ofen kochfeld | плита духовка
appliance device | gerät | прилад пристрій
furniture sofa couch mattress wardrobe armchair bulky | möbel sofa couch matratze schrank sessel sperrmüll | меблі диван матрац шафа великогабаритний
shelf shelves rack | regal | полиця стелаж
ladder stepladder | leiter trittleiter | драбина
tool | werkzeug | інструмент
`;

const DAILY_LIFE = `
rubbish garbage trash waste refuse bin dustbin dumpster litter | müll abfall tonne mülltonne mülleimer restmüll müllabfuhr kehricht | сміття смітник відходи сміттєвий сміттєпровід бак
container skip | container behälter | контейнер
recycling recycle recyclable | recycling wertstoff mülltrennung gelber_sack gelbe_tonne | сортування переробка вторсировина
paper cardboard carton | papier altpapier pappe karton | папір паперу макулатура картон
glass bottle | glas altglas flasche | скло пляшка
plastic packaging | plastik kunststoff verpackung | пластик упаковка
compost organic food_waste | kompost biomüll biotonne | компост органіка
paint varnish painter repaint | farbe lack streichen gestrichen anstrich maler | фарба фарбувати пофарбувати маляр
clean cleaner wash mop sweep | reinigung reinigen putzen putzer kehren wischen kehrwoche waschen | прибирання прибирати прибиральниця мити миття помити чистити
cleanup clean_up work_day | arbeitseinsatz frühjahrsputz subbotnik | толока суботник
dirt dirty filthy mess stain | schmutz dreck schmutzig fleck | бруд брудний пляма
smell stink odour odor stench | geruch gestank stinken riechen | запах сморід смердіти
graffiti vandalism | graffiti vandalismus schmiererei | графіті вандалізм
snow ice icy slippery winter | schnee glätte glatteis winterdienst schippen | сніг ожеледиця лід льоду слизько бурулька
grit salt | streugut streusalz streuen splitt salz | сіль посипати
storm hail | sturm unwetter hagel | буря шторм град негода
rain | regen | дощ злива
noise noisy loud quiet racket | lärm laut ruhe ruhezeit nachtruhe mittagsruhe ruhestörung krach | шум шуміти тиша гучний галас
music piano instrument | musik klavier musizieren | музика піаніно
drill hammer diy | bohren hämmern bohrmaschine heimwerken | свердлити дриль перфоратор
party celebration festival celebrate | fest feier party fete feiern | свято вечірка святкування гуляння
barbecue bbq grill barbeque | grill grillen | мангал шашлик барбекю гриль
smoking smoke cigarette vape ashtray smoker | rauchen zigarette raucher kippe aschenbecher | куріння курити палити паління цигарка сигарета недопалок
pet animal | haustier tier tierhaltung | тварина улюбленець
dog puppy bark | hund welpe bellen | собака пес пса цуценя гавкати
cat kitten | katze kater | кіт кота кішка кошеня
leash lead | leine anleinen | повідок повідку
pest vermin exterminator infestation pest_control | ungeziefer schädling kammerjäger | шкідник дезінсекція дератизація
mouse mice rat rodent vermin | maus ratte nager ungeziefer | миша щур пацюк гризун
insect cockroach bedbug ant bug moth | insekt kakerlake schabe bettwanze ameise motte | комаха тарган клоп мураха
wasp bee hornet | wespe biene hornisse | оса бджола шершень
bird pigeon | vogel taube | птах голуб пташка
feed | füttern futter | годувати підгодовувати корм
bicycle bike cycle ebike | fahrrad fahrräder rad velo | велосипед велик ровер
scooter moped motorbike motorcycle | roller motorrad moped | самокат скутер мотоцикл
pram stroller buggy pushchair | kinderwagen buggy | візок візочок коляска
car vehicle | auto fahrzeug pkw | автомобіль авто машина автівка
parking garage carport parking_space parking_spot car_park | parkplatz stellplatz garage tiefgarage parken | паркінг парковка паркомісце стоянка гараж паркувати
tow | abschleppen abgeschleppt | евакуатор
charger wallbox charging ev charging_point electric_car | wallbox ladesäule ladestation laden aufladen elektroauto eauto | зарядка зарядний електромобіль електрокар
gym fitness workout exercise | fitnessraum fitness sportraum kraftraum | спортзал тренажер тренажерний фітнес
pool swim swimming_pool | schwimmbad pool schwimmen schwimmbecken | басейн плавати поплавати
sauna | sauna | сауна лазня
ball football soccer | ball fußball | м'яч футбол
book library bookshelf | buch bücher bibliothek bücherei | книга книжка бібліотека буккросинг
child children kid toddler baby | kind baby kleinkind | дитина діти дітей дитячий малюк
babysitter childcare nanny | babysitter kinderbetreuung kita | няня садочок
elderly senior pensioner | senior rentner | пенсіонер літній
guest visitor visit | gast besuch besucher | гість гості гостьовий відвідувач
neighbour neighbor | nachbar nachbarin nachbarschaft | сусід сусідка
shoe boot | schuh stiefel | взуття черевики
belongings possessions stuff contents | hausrat sachen habe | речі майно
food drink | essen getränk speisen | їжа напої
shopping groceries shop supermarket | einkauf einkaufen supermarkt | покупки магазин продукти
pharmacy chemist | apotheke | аптека
doctor ambulance first_aid | arzt notarzt krankenwagen erste_hilfe | лікар медик
holiday vacation | urlaub ferien | відпустка канікули
theft steal stolen stole thief burglary burglar break_in | diebstahl stehlen gestohlen geklaut einbruch dieb | крадіжка вкрасти вкрали злодій пограбування
police | polizei | поліція
security guard | sicherheit wachdienst | охорона безпека охоронець
emergency urgent | notfall notdienst notruf dringend | аварія аварійний терміново
complaint complain | beschwerde beschweren | скарга скаржитися поскаржитися
dispute quarrel conflict | streit konflikt | сварка конфлікт суперечка
`;

const ADMINISTRATION = `
caretaker janitor concierge superintendent porter handyman | hausmeister hauswart hausbesorger abwart | двірник консьєрж завгосп доглядач
management manager administration | verwaltung hausverwaltung verwalter | управитель управління адміністрація жек правління осбб
board chairman chair committee | beirat vorstand vorsitzende | правління голова
landlord landlady | vermieter vermieterin | орендодавець
owner | eigentümer besitzer | власник співвласник
tenant renter | mieter mieterin | орендар квартирант наймач
accountant bookkeeper accounting | buchhaltung buchhalter | бухгалтер бухгалтерія
plumber | klempner installateur rohrdienst | сантехнік слюсар
electrician | elektriker | електрик
technician engineer contractor tradesman | techniker handwerker monteur | майстер майстра технік підрядник
dispatcher hotline helpline | hotline leitstelle | диспетчер диспетчерська
lawyer solicitor attorney | anwalt rechtsanwalt | юрист адвокат
meeting assembly agm | versammlung eigentümerversammlung sitzung etv | збори засідання
agenda | tagesordnung | порядок_денний
minutes | protokoll niederschrift | протокол
vote ballot poll election | abstimmung abstimmen wahl umfrage | голосування голосувати опитування вибори
resolution decision | beschluss entscheidung | рішення ухвала
proxy | vollmacht vertretung | довіреність
rules regulations bylaws house_rules | hausordnung regel vorschrift satzung | правила статут
contract lease tenancy agreement | vertrag mietvertrag mietverhältnis | договір договору угода
rent rental | miete kaltmiete mieten | оренда орендний квартплата
sublet sublease lodger subtenant airbnb holiday_let | untermiete untervermieten untervermietung untermieter airbnb | суборенда подобово піднайм
deposit | kaution mietsicherheit | застава завдаток депозит
terminate termination notice_period give_notice tenancy move_out | kündigung kündigen kündigungsfrist auszug ausziehen | розірвання розірвати виселення з'їхати
relocation removal movers move_in move_out | umzug einzug einziehen umziehen | переїзд заселення переїхати
handover | übergabe abnahme | передача
utilities service_charge running_costs | nebenkosten betriebskosten hausgeld | комуналка комунальний квартплата
statement invoice bill receipt | abrechnung rechnung beleg quittung | рахунок рахунку квитанція платіжка нарахування
debt arrears overdue owe | schulden rückstand nachzahlung nachzahlen | борг заборгованість боржник
reminder dunning | mahnung erinnerung | нагадування
refund reimburse credit | erstattung guthaben rückzahlung gutschrift | відшкодування перерахунок переплата
penalty | strafe bußgeld | штраф пеня
increase raise rise | erhöhung erhöhen anhebung | підвищення підвищити подорожчання
discount subsidy benefit | rabatt zuschuss wohngeld | знижка субсидія пільга
iban bank_account bank_details | konto iban bankverbindung | реквізити
debit standing_order direct_debit | lastschrift dauerauftrag sepa | автоплатіж
cash | bargeld | готівка
budget | wirtschaftsplan haushalt budget | кошторис бюджет
fund sinking_fund reserve_fund | rücklage sonderumlage | фонд
tax | steuer grundsteuer | податок податку
insurance insure policy | versicherung versichern versichert | страхування страховка поліс застрахувати застраховано страховий
warranty guarantee | garantie gewährleistung | гарантія
certificate confirmation | bescheinigung bestätigung nachweis | довідка підтвердження
form application | formular antrag | заява бланк
signature | unterschrift unterschreiben | підпис підписати
subscription membership season_ticket | abo dauerkarte mitgliedschaft | абонемент
privacy gdpr data_protection | datenschutz dsgvo | конфіденційність
email | email | імейл емейл
app portal website | app portal webseite | застосунок додаток сайт
renovation refurbishment renovate refurbish construction | sanierung renovierung modernisierung umbau bauarbeiten baustelle sanieren | реконструкція модернізація капремонт будівництво
damage crack | schaden beschädigt riss | пошкодження тріщина шкода збитки
inspection inspect check test maintenance servicing | prüfung prüfen kontrolle kontrollieren wartung überprüfen inspektion tüv | перевірка перевіряти огляд повірка обслуговування
prune trim mow | schneiden rückschnitt mähen fällen | обрізка обрізати пиляти спиляти косити кронування
swap exchange | tausch tauschen | обмін обмінятися обмінювати
sell sale buy | verkauf verkaufen kaufen flohmarkt | продаж продати купити
borrow lend | leihen ausleihen verleihen | позичити прокат
`;

export const TOPIC_THESAURUS: string = BUILDING + SERVICES + DAILY_LIFE + ADMINISTRATION;
