/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -2 1 -2 2 38 3 -3 4 -3 5 -7 6 -3 7 -2 8 -2 9 -2 10 -2 11 -3 12 -4 13 -3 14 -4 16 4
!electricity+ajar 2 6 6 -3
!electricity+appliance 2 7
!electricity+bare 2 7 8 -3
!electricity+basin 2 7 7 -5
!electricity+broken 1 -2 2 5
!electricity+burn 1 2
!electricity+burnt 2 9 8 -2
!electricity+ceiling 2 8 4 3 5 -4 8 -2
!electricity+cellar 1 3 2 10 4 -2 8 -2
!electricity+door 2 3 8 -3 15 4
!electricity+drip 2 7 7 -2 8 -2
!electricity+entrance 15 2
!electricity+fall 15 2
!electricity+fire 1 -3 2 5 16 -2
!electricity+fitting 2 3
!electricity+flood 2 7 5 -4 8 -2
!electricity+floor 2 -9 10 4 15 11 16 -2
!electricity+flow 2 9 5 -2 7 -3 8 -2
!electricity+gas 0 3 2 -4 8 -2 11 6
!electricity+gush 0 2 2 -4 5 -5 7 -2 8 11
!electricity+heater 1 2 2 3 9 3
!electricity+hot 1 3 2 5 8 -3
!electricity+key 2 3 13 -2
!electricity+lamp 2 21 5 -3 7 -2 8 -9
!electricity+leave 2 2
!electricity+lift 2 -4 10 5
!electricity+loose 2 -3 8 10
!electricity+masonry 2 2
!electricity+meter 1 -2 2 -5 5 -2 7 11 8 6 16 -2
!electricity+much 1 4 2 -2
!electricity+noise 1 3 2 -7 8 4 15 5
!electricity+person 4 -3 15 12 16 -2
!electricity+pest 2 3
!electricity+pipe 2 -3 9 7
!electricity+power 0 2 2 -3 5 -4 7 -2 8 10
!electricity+railing 2 3
!electricity+room 2 2 5 -3 8 4
!electricity+routine 2 -4 10 5
!electricity+shock 2 19 7 -3 8 -2 10 2 11 -4 13 -2
!electricity+smell 2 8 8 -2
!electricity+smoke 1 -2 2 6
!electricity+socket 1 -4 2 22 5 -2 7 -2 8 -5
!electricity+spark 0 -2 1 -2 2 8 3 -2 6 -2 7 -2 8 -4 10 -2 12 -2 13 -2 14 -2 15 4 16 8
!electricity+stuck 2 5
!electricity+touch 2 4 8 -2 11 -2
!electricity+wall 2 8 4 -3
!electricity+water 2 11 5 -3 7 3 8 -3
!electricity+way 1 2 4 -3 6 -2 8 6
!electricity+we 2 11 4 -3 6 -2 8 -2 10 3
!electricity+wet 2 6 8 -3
!electricity+wire 2 9 4 -4 6 -2 8 5
!electricity:0 1 -6 2 32 8 -8 9 -2 14 -2 16 -3
!electricity:1 2 16 5 -11 7 6 8 3 12 -2 16 -2
!electricity:2 2 10 4 -7 6 -2 8 11
!electricity:3 1 -2 2 31 3 -2 7 -5 8 -4 9 -2 10 3 11 -6 12 -2 13 -2 15 -2 16 -2
!electricity:4 0 -3 1 -2 2 11 3 -2 5 -2 6 -2 7 -3 8 -5 10 -2 12 -3 13 -2 14 -3 15 5 16 10
!entrance 0 -3 1 -3 3 -3 4 -3 5 -3 6 20 7 -3 9 -3 12 5 13 -5 14 6 16 -3
!entrance+above 6 -3 12 5
!entrance+ajar 2 2 6 10 12 -3
!entrance+appliance 11 6 12 -4
!entrance+blocked 6 4 12 -2
!entrance+broken 4 -2 6 3 8 2 12 -5 13 -2 14 13
!entrance+burst 6 2
!entrance+cellar 3 4 12 -3
!entrance+close 6 4
!entrance+cold 12 2
!entrance+dirt 6 -5 14 6
!entrance+door 10 4 12 8 13 -3 15 -2
!entrance+entrance 4 -2 6 12 12 -8 13 -2 14 8 15 2
!entrance+fall 6 4
!entrance+fitting 12 5
!entrance+intruder 6 17 12 -4 13 -3 14 -2 15 -2
!entrance+key 6 2 13 -2
!entrance+lamp 6 -4 8 7
!entrance+lift 6 -3 10 14 12 -7
!entrance+lock 3 -2 6 13 13 -3
!entrance+loose 4 3 6 -2
!entrance+masonry 4 -5 6 8 12 -2 14 2
!entrance+noise 6 -7 15 9
!entrance+not-close 3 -2 5 -2 6 9 8 -2 9 -2 10 2 12 8 13 -2 14 -2 16 -2
!entrance+not-hold 6 2
!entrance+not-leave 6 4 12 -3
!entrance+not-open 6 3
!entrance+not-work 6 2 12 6 13 -2
!entrance+open 4 -2 6 8 12 -2 14 -2
!entrance+person 6 3 12 3
!entrance+room 3 -4 6 7 10 -2 12 13 16 -2
!entrance+tree 4 3 6 -2
!entrance+way 2 3 6 5 15 -2
!entrance+we 2 3 3 2 15 -2
!entrance+wire 2 4 6 -3
!entrance:0 6 26 10 -2 12 -11 13 -3 14 -2 15 5 16 -2
!entrance:1 2 2 6 29 8 -2 10 -2 12 -10 13 -4 14 -2 15 -3
!entrance:2 6 14 13 -4 14 -3
!entrance:3 4 -2 6 6 8 2 12 -6 13 -2 14 17 15 -2
!entrance:4 0 -2 1 -2 2 -2 3 -3 4 -2 5 -2 6 9 7 -2 8 -2 9 -2 10 4 12 16 13 -3 14 -3 15 -4 16 -3
!falling 0 -2 1 -2 3 -3 4 25 7 -2 8 -3 9 -2 10 -2 13 -3 15 -2 16 -3
!falling+above 4 14 12 -7 14 2
!falling+appliance 4 -4 11 7
!falling+blocked 4 -3 7 4
!falling+broken 4 3 6 5 11 -2 12 -4
!falling+ceiling 4 12 7 -2 12 -6
!falling+cellar 2 3
!falling+dirt 4 -6 6 -4 14 13
!falling+door 4 8 6 -4 14 4
!falling+drip 4 -2 5 5
!falling+entrance 4 9 6 4 12 -5
!falling+fall 4 10
!falling+floor 1 3 4 -5 5 4
!falling+heater 1 3 4 -3
!falling+ice 4 12 11 6 12 -2 14 -2 15 -2
!falling+loose 4 10 6 -2 7 -2 8 -2 12 3 14 -2
!falling+masonry 4 -2 6 3 12 12
!falling+much 4 5 5 3 12 -2
!falling+noise 4 -4 15 4
!falling+not-stop 4 -3 5 5
!falling+open 6 6 14 -3
!falling+person 2 3 4 -3 15 3
!falling+piece 4 6 12 -2
!falling+pipe 4 -3 5 5
!falling+railing 4 13 12 -6
!falling+room 4 -9 12 15
!falling+smoke 1 3 4 -3
!falling+soon 4 3
!falling+spark 2 -7 4 8
!falling+squeak 4 2
!falling+tree 4 9 6 -2 12 -2
!falling+wall 2 2 5 3
!falling+water 4 -5 5 4 7 3
!falling+way 4 9 12 -2 14 -3
!falling+we 2 2 15 2
!falling+wire 2 13 4 -7
!falling+work 4 -3 7 4
!falling:0 0 -2 1 -2 2 -2 3 -2 4 19 5 -2 6 -2 8 -2 16 -2
!falling:1 4 16 6 -4 7 -2 8 -2 11 -2 12 5 14 -2 15 -2 16 -2
!falling:2 4 13 6 3 12 -7 14 -2
!falling:3 4 4
!falling:4 1 -2 2 -2 4 20 5 -2 6 -2 7 -2 8 -2 11 9 12 -3 13 -2 14 -3 15 -3 16 -2
!fire 0 -2 1 39 3 -4 4 -4 5 -5 6 -3 7 -3 9 -4 10 -4 11 -2 12 -5 13 -3 15 -4 16 7
!fire+above 1 8 12 -2 14 8 16 -4
!fire+alarm 1 9 13 2 15 -2
!fire+appliance 1 8 11 4 16 -4
!fire+battery 13 12 16 -4
!fire+broken 2 3
!fire+burn 1 11 8 7 11 6 12 -2 14 -6 16 -3
!fire+burnt 1 10 14 -3
!fire+ceiling 1 6 4 -3
!fire+cellar 1 15 11 -2 14 -3 16 -3
!fire+denied 1 -2 11 4 16 -2
!fire+dirt 1 22 14 -11 16 -3
!fire+door 1 12 12 -2 13 -4 14 3
!fire+entrance 1 3
!fire+fall 1 9 14 -5
!fire+fire 1 13 3 -2 5 -3 8 -2 9 -2 10 -2 11 -2 12 -2 13 -2 14 -4 16 13
!fire+fitting 1 14 12 -3 14 -3 16 -2
!fire+flood 1 -6 5 -4 16 11
!fire+floor 1 5 4 -3
!fire+flow 1 7 11 -5
!fire+gas 1 -8 11 12 16 -3
!fire+heater 0 3 1 10 4 -2 9 -3 14 -3 16 -2
!fire+help 1 -3 16 4
!fire+hot 1 4
!fire+ill 0 4
!fire+inside 1 6 10 -3
!fire+lamp 1 -14 8 19
!fire+lift 1 12 10 -6
!fire+loose 1 3 4 -3
!fire+meter 1 -3 2 5 16 -2
!fire+monoxide 0 4 1 -2
!fire+much 1 12 2 -2 14 -4 16 -2
!fire+nobody 1 -2 13 4
!fire+noise 1 4
!fire+not-open 1 9 14 -4
!fire+open 14 4
!fire+paper 1 -11 5 -2 16 16
!fire+past 1 -2 16 3
!fire+person 1 4 12 -2 13 -2 14 12 15 -2 16 -4
!fire+pipe 1 3
!fire+ringing 1 8 13 2 15 -2
!fire+room 1 12 4 -2 8 -2 13 -3 14 8 16 -3
!fire+safety 1 5
!fire+smell 1 15 8 -2 14 -6 16 -2
!fire+smoke 1 11 4 -2 8 -3 10 -2 11 -4 12 -2 13 -2 14 6 16 5
!fire+socket 1 -8 2 11 8 -2
!fire+spark 2 5 16 -2
!fire+surface 1 5 14 -2
!fire+tobacco 1 -13 14 22 16 -2
!fire+wall 1 3 14 -2
!fire+way 1 11 4 -2 16 -2
!fire+we 1 15 8 2 14 -4 16 -5
!fire+wire 1 3
!fire:0 1 20 3 -2 4 -2 5 -4 6 -2 7 -2 8 -3 9 -3 10 -3 11 -2 12 -3 13 -2 14 -5 15 -2 16 17
!fire:1 0 -3 1 22 3 -3 4 -3 5 -3 6 -2 7 -2 8 3 9 -3 10 -3 12 -4 13 -3 14 5 15 -3 16 3
!fire:2 1 17 14 -5
!fire:3 0 3 1 -5 2 -2 14 -4 16 16
!fire:4 0 2 1 10 13 5 14 -2 15 -3
!gas 0 42 1 -4 2 -2 5 -2 7 -2 8 -2 9 -4 11 -5 12 -2 13 -2 14 -5 15 -2 16 -4
!gas+alarm 0 4 1 -2
!gas+appliance 0 9 11 -7
!gas+basin 0 3
!gas+broken 0 7
!gas+burnt 0 3 9 -2
!gas+cellar 0 8 14 -3
!gas+dirt 0 3 14 -3
!gas+fire 0 5 1 -4
!gas+fitting 0 2
!gas+gas 0 15 11 -3 14 -2 16 -2
!gas+gush 0 4 8 -2
!gas+heater 0 13 1 -3 9 -5
!gas+hiss 0 3
!gas+ill 0 12 1 -3 9 -3
!gas+leak 0 8 11 -5
!gas+meter 0 5 14 -2
!gas+monoxide 0 10 1 -2
!gas+much 0 2
!gas+not-stop 0 4
!gas+paper 0 3 16 -3
!gas+person 0 7 1 -3
!gas+pipe 0 8
!gas+power 0 4 8 -2
!gas+ringing 0 7 1 -2
!gas+room 0 6
!gas+routine 0 3
!gas+smell 0 11 14 -3 16 -2
!gas+sulphur 0 8 9 -2 14 -3
!gas+way 0 4 14 -3
!gas+we 0 9 9 -2 14 -2
!gas+work 0 3
!gas:0 0 23 9 -2 11 -3 14 -6 16 -3
!gas:1 0 29 5 -2 7 -2 8 -3 11 -7 14 -4 16 -3
!gas:2 0 15 1 -4 13 -2
!gas:3 0 12 5 -2 7 -2 16 -2
!gas:4 0 19 1 -5 9 -5
!gas:5 0 20 1 -4 13 -2
!trapped 0 -2 1 -2 2 -2 3 31 4 -2 5 -2 7 -2 8 -3 9 -2 10 -8 11 -2 12 -4 13 -3 15 -2 16 4
!trapped+above 3 3
!trapped+alarm 3 2
!trapped+basin 3 5 7 -2
!trapped+broken 3 4 13 -3
!trapped+calling 3 2
!trapped+cellar 3 9 12 -3 14 -2
!trapped+close 3 3
!trapped+dirt 3 5 14 -2
!trapped+door 3 10 10 2 12 -3 16 -2
!trapped+fall 3 7
!trapped+fitting 3 9 12 -2
!trapped+heater 3 2
!trapped+help 3 7 10 -5
!trapped+hiss 3 2
!trapped+inside 3 5 10 -2 14 2
!trapped+key 3 4 13 -3
!trapped+lamp 3 -6 10 8
!trapped+lift 3 13 10 -7 14 2
!trapped+lock 3 4 6 3
!trapped+nobody 3 -13 10 14
!trapped+not-close 6 4 12 -3
!trapped+not-leave 3 8 10 -2 12 -3 13 -2 16 10
!trapped+not-move 3 8 10 -7
!trapped+not-open 3 3
!trapped+not-work 3 -13 16 19
!trapped+open 3 -4 10 5
!trapped+person 3 10 10 -3 14 3
!trapped+piece 3 7 10 -3
!trapped+room 3 7 6 3 16 -2
!trapped+stuck 3 10
!trapped+tobacco 3 -9 14 10
!trapped+trapped 3 14 10 -2 13 -2 14 -2
!trapped+we 3 13 10 -4 12 -2 13 -2 14 -2
!trapped:0 3 24 10 -3 13 -4 14 -4
!trapped:1 3 14 4 -2 5 -2 7 -2 8 -2 10 -3 12 -5 13 -2 14 -2 15 -2 16 13
!trapped:2 3 12
!trapped:3 3 12 10 -10 14 6
!trapped:4 3 7 8 -2 10 3
!trapped:5 3 4
!water 0 -3 1 -5 3 -3 4 -4 5 33 6 -3 7 2 9 -5 10 -3 11 -3 13 -3
!water+above 5 3
!water+appliance 5 5 11 -3
!water+basin 5 6 7 5
!water+broken 5 6 7 -5
!water+burst 5 15 9 -4
!water+ceiling 2 3 4 -2 5 8 7 -5 12 3
!water+cellar 5 12 14 -2
!water+dirt 5 -8 14 15
!water+door 5 2
!water+drip 4 -2 5 9 7 -6
!water+fire 1 -6 5 -4 16 11
!water+fitting 12 10 16 -6
!water+flood 1 -3 5 13 7 -4 8 -2 11 -2 14 4 15 -2 16 5
!water+floor 5 12 7 -3
!water+flow 5 10 7 -8 12 -2 14 -2 15 9
!water+gas 0 4 8 -2
!water+gush 2 -3 5 13 7 2 8 3 12 -2 15 -2 16 -2
!water+heater 5 8 7 7 9 -7
!water+help 5 -8 7 11 9 -2
!water+hiss 5 3
!water+lamp 2 7 5 -4
!water+leak 5 4 7 2
!water+little 5 -3 7 3
!water+loose 4 -2 5 5
!water+meter 2 -2 5 -2 8 8
!water+move 5 2
!water+much 5 10 7 2 9 -2
!water+nobody 5 5
!water+noise 5 -4 15 4
!water+not-close 5 9 7 -6
!water+not-open 5 7 7 -3
!water+not-stop 5 8 7 -6
!water+open 15 4
!water+paper 5 3
!water+past 5 -14 12 10 16 9
!water+person 14 -2 15 12
!water+pipe 5 13 7 -2
!water+power 0 2 2 -4 5 -5 7 -2 8 11
!water+room 2 -2 5 19 7 -7 8 3 11 -2 14 -2 16 -3
!water+routine 5 -2 12 10 16 -6
!water+sewage 5 6 7 -2
!water+socket 2 7 5 -4 8 -2
!water+squeak 5 -3 7 3
!water+surface 5 -4 12 6
!water+wall 5 5
!water+water 5 16 7 -5 9 -2 14 -2
!water+way 7 8 14 -4 15 8
!water+we 5 13 15 -2 16 -2
!water+wet 5 10 7 -2 9 -2
!water:0 0 -2 1 -5 3 -2 4 -2 5 21 6 -2 7 -5 8 -3 9 -2 10 -2 11 -3 13 -2 14 5 15 -3 16 7
!water:1 1 -2 2 -4 3 -2 5 19 6 -2 7 3 8 5 9 -2 10 -2 12 -3 13 -2 14 -2 15 -2 16 -3
!water:2 5 17 7 2 9 -5 16 -2
!water:3 5 23 7 -16
!water:4 5 14 7 3 9 -3 12 -2 16 -2
!water:5 2 2 4 -3 5 12 8 -2 9 -2 14 -4 15 6
=above 0 -3 1 2 2 -3 3 3 4 20 5 3 6 -4 7 -6 8 -5 9 -7 10 -4 11 -4 12 21 13 -6 14 11 15 -5 16 -13
=ajar 2 3 4 -2 6 37 7 -2 8 -3 9 -2 10 -2 11 -2 12 -6 13 -4 14 -3 15 -2 16 -8
=alarm 1 4 2 -2 3 -2 4 -2 5 -2 6 -2 7 -5 8 -5 9 -5 11 -3 12 -7 13 34 14 -6 15 18 16 -14
=appliance 3 -4 4 -4 5 -2 6 -3 7 -10 8 -2 9 -10 10 -5 11 92 12 -13 13 -7 14 -7 15 -8 16 -16
=bare 2 11 8 -4
=basin 0 -2 1 -3 3 -2 4 -3 5 4 6 -3 7 66 8 -7 9 -6 10 -4 12 -9 13 -7 14 -4 15 -5 16 -13
=battery 7 -2 8 -2 9 -2 12 -3 13 30 14 -3 15 -3 16 -6
=blocked 0 -2 1 -2 2 -2 3 -2 4 -3 5 7 7 17 8 -4 9 4 10 7 11 -3 12 -7 13 6 14 -4 15 -3 16 -10
=broken 0 -2 1 -3 2 -3 6 6 7 12 8 3 9 -4 10 3 11 -4 12 6 13 -2 14 -4 15 -7
=burn 0 -2 1 14 2 -2 3 -2 4 -2 5 -2 7 -2 8 9 9 -2 11 8 12 -2 13 -2 14 -7 15 -2 16 -4
=burnt 1 9 2 8 8 6 9 -2 12 -3 13 -2 14 -4 16 -2
=burst 4 9 5 16 7 -2 8 -2 9 -4 12 -6 13 -2 14 -2 15 -2 16 3
=calling 0 -2 1 -2 2 -2 3 9 4 -2 5 -2 6 -2 7 11 8 -5 9 -5 10 -6 11 -3 12 -7 13 -6 14 -7 15 45 16 -13
=ceiling 0 -2 2 2 3 -3 4 14 5 4 6 -2 7 2 8 -6 9 -4 10 -3 11 -3 12 20 13 -5 15 -2 16 -12
=cellar 1 5 5 9 6 -4 7 -9 8 12 9 -8 11 -3 12 4 14 16 15 -6 16 -15
=close 0 -2 1 -2 2 -3 3 5 4 -3 5 -3 6 -2 8 4 9 -4 10 -2 11 -4 12 -11 13 14 14 -7 15 3 16 16
=cold 0 -2 1 -2 2 -2 3 7 4 -2 5 -3 6 -2 8 -6 9 50 10 -3 11 5 12 -8 13 -6 14 -6 15 -4 16 -15
=crack 4 -2 7 -3 8 -3 9 -3 10 -2 11 5 12 34 13 -3 14 -5 15 -3 16 -8
=denied 0 -2 1 -3 2 -2 3 -2 4 -3 5 -2 6 -2 7 -5 8 3 9 2 10 -4 12 -10 13 -7 14 -7 16 43
=dirt 0 -2 1 6 2 -3 4 -6 5 -6 6 -4 7 -7 8 -7 9 -4 10 -5 11 -3 12 -8 13 -7 14 75 15 -6 16 -14
=door 0 -3 2 -3 5 -3 6 7 7 -7 8 -6 9 -5 12 23 13 9 14 -3 15 5 16 -9
=drip 2 3 4 -3 5 4 7 24 8 -4 9 5 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2 16 -8
=entrance 0 -3 2 -3 3 -3 5 -3 6 17 7 -5 8 -2 9 -5 10 -4 11 -4 12 14 14 5 15 2 16 -8
=fall 0 -2 2 -3 4 22 5 -2 7 -3 10 -3 12 13 13 -5 14 -2 15 -2 16 -10
=fire 1 17 3 -2 4 -2 5 -4 6 -2 7 -2 8 -2 9 -2 10 -3 11 -2 12 -3 13 -2 14 -5 15 -2 16 16
=fitting 0 -2 1 2 3 2 5 -3 6 7 7 -6 8 -6 9 -4 10 -5 12 34 13 2 14 -3 15 -2 16 -14
=flood 0 -2 1 -5 3 -2 4 -2 5 18 6 -2 7 -5 8 -3 9 -2 10 -2 11 -3 13 -2 14 4 15 -3 16 6
=floor 0 -2 2 -6 3 2 5 8 7 -5 8 -3 9 -3 10 6 11 -3 12 12 13 -3 14 2 15 2 16 -7
=flow 0 -2 2 2 3 -2 4 -2 5 8 7 5 8 -4 12 -3 13 -3 14 -4 15 7 16 -5
=gas 0 20 1 -4 2 -3 3 -2 4 -2 5 -2 6 -2 7 -5 8 -6 10 -3 11 2 12 -6 13 -6 14 -5 15 -4 16 30
=gush 2 -4 5 17 7 2 8 4 9 -2 12 -2 14 -2 15 -2 16 -2
=heater 0 10 2 -2 3 -3 4 -2 6 -3 7 -7 8 -8 9 72 10 -5 11 -2 12 -10 13 -8 14 -4 15 -7 16 -20
=help 0 -2 1 -4 2 -2 3 5 4 3 5 -6 6 -2 8 -3 9 10 10 -5 11 -4 12 -9 13 -7 14 -6 15 -5 16 36
=hiss 0 2 5 3 9 7 12 -2 16 -3
=hold 8 -2 13 -2 16 12
=hot 1 3 2 3 7 5 8 6 9 6 10 -2 11 7 12 -4 13 -3 14 -3 15 -3 16 -7
=hotWater 0 -2 2 -2 3 -2 4 -2 6 -2 7 -8 8 -5 9 67 10 -3 11 -4 12 -7 13 -6 14 -5 15 -4 16 -15
=ice 1 -2 2 -2 4 17 6 -2 11 8 12 -3 13 -2 14 -3 15 -2 16 -2
=ill 0 13 1 21 4 -2 7 -2 8 -4 9 -4 12 -3 13 -2 14 -5 15 -2 16 -4
=inside 3 13 4 -2 7 -3 8 -2 9 -2 10 10 12 -4 13 -3 14 8 15 -2 16 -6
=intruder 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 12 7 -5 8 -6 9 -4 10 -3 11 -3 12 -11 13 58 14 -6 15 -5 16 -13
=key 0 -3 1 -2 2 -2 3 -3 4 -3 5 -3 6 -3 7 -7 8 3 9 -4 10 -5 11 -5 12 -14 13 77 14 -7 15 -7 16 -13
=lamp 0 -2 1 -8 2 4 3 -6 4 -4 5 -4 6 -4 7 -8 8 65 9 8 11 2 12 -5 13 -7 14 -8 15 -6 16 -16
=leak 0 2 1 -2 2 -2 3 -2 4 -3 5 8 6 -2 7 39 8 -5 10 -3 11 2 12 -4 13 -5 14 -6 15 -4 16 -12
=leave 3 9 4 -2 7 -4 8 7 9 -3 10 -6 11 -2 12 -4 13 3 14 -3 15 -3 16 12
=lift 0 -3 2 -4 3 26 4 -4 5 -3 6 -4 7 -8 8 -6 9 -7 10 68 11 -5 12 -12 13 -8 14 -2 15 -8 16 -18
=little 2 -2 3 -2 4 -2 5 -3 6 -2 8 13 9 3 12 3 13 12 14 -5 15 -4 16 -9
=lock 4 -2 6 18 7 -4 8 -4 9 -3 10 -2 11 -2 12 -12 13 24 14 -4 15 -3 16 -2
=loose 0 -2 1 -2 2 -3 3 2 4 16 6 -4 7 10 8 3 9 -2 11 -4 12 9 13 -2 14 -6 15 -4 16 -10
=masonry 0 -2 1 -2 2 -2 3 -2 4 22 5 -3 6 2 7 -4 8 -4 9 -4 10 -3 11 -2 12 20 13 -4 14 -5 15 -3 16 -3
=meter 0 4 1 -3 2 -5 5 -3 7 9 8 4 9 -2 12 -2 13 -2 14 -2 16 8
=monoxide 0 15 1 -3 13 -2
=move 3 -2 7 -2 8 -2 9 -2 10 4 12 -2 13 -2 14 -2 15 -2 16 15
=much 1 4 2 -3 3 -2 5 8 6 -2 7 -2 8 -4 9 -3 11 -3 12 -4 13 -4 14 2 15 10 16 4
=nobody 1 -2 2 -2 3 -13 4 -2 7 2 8 -4 9 -4 10 16 11 -3 12 -7 13 -3 15 -4 16 28
=noise 0 -3 2 -6 3 -4 4 -5 5 -4 6 -5 7 -7 8 -6 11 2 12 -11 13 -8 14 -7 15 83 16 -20
=not-close 0 -2 1 -2 2 -2 3 -3 4 -2 6 12 7 -4 8 -3 9 -3 10 2 11 2 12 14 13 -4 14 -3 16 -4
=not-hold 3 -2 6 19 8 -3 10 6 12 -2 13 -3 14 -4 16 -3
=not-leave 3 12 7 -2 8 -2 10 -3 12 -4 13 -2 14 -2 16 12
=not-move 3 11 7 -2 8 -2 10 10 12 -2 13 -2 14 -2 16 -4
=not-open 1 4 3 15 5 3 7 -4 8 -2 9 -2 10 -4 12 6 13 5 14 -10 15 -2 16 -5
=not-stop 0 3 4 -3 5 26 7 -9 8 -2 9 2 11 -2 12 -3 13 -2 14 -2 16 -4
=not-work 0 -2 1 -2 2 -3 4 -2 5 -2 6 -2 8 10 9 4 10 6 11 5 12 -4 13 3 14 -5 15 -4 16 -2
=open 3 -4 4 -2 6 3 7 -3 8 -3 11 -2 12 7 13 -4 14 23 15 -2 16 -9
=paper 1 -10 3 -2 4 -2 7 -8 8 -4 9 -4 10 -2 11 -3 12 -6 13 -4 14 -4 15 -3 16 54
=past 1 -2 2 -2 3 6 4 -2 5 -12 7 -3 8 -4 9 -3 10 -3 11 -2 12 10 13 -4 14 4 15 -3 16 21
=person 0 3 2 -2 3 10 4 -4 5 -3 6 -2 7 -4 8 -4 9 -4 10 -3 11 -4 12 -7 14 5 15 14 16 5
=pest 1 -2 3 -2 4 -2 5 -2 7 -3 8 -4 9 -2 10 -2 11 -2 12 -8 13 -3 14 41 15 -2 16 -6
=piece 3 3 4 11 8 -3 9 -2 10 -3 14 -2
=pipe 0 2 2 -4 3 -2 4 -4 5 16 6 -2 7 35 9 2 10 -3 11 -4 12 -7 13 -5 14 -5 15 -6 16 -11
=power 1 -2 2 22 3 -2 4 -2 5 -5 6 -2 7 -7 8 48 9 -5 10 -3 11 -2 12 -10 13 -6 14 -6 15 -4 16 -12
=railing 1 -2 3 -2 4 10 5 -2 7 -4 8 -4 9 -3 10 -2 11 -2 12 36 13 -4 14 -4 15 -3 16 -10
=ringing 0 6 1 7 2 -2 5 -2 7 -3 8 -3 9 -3 10 -2 11 3 12 -4 14 -3 15 16 16 -8
=room 0 6 2 -3 4 -5 5 8 6 4 7 -3 8 4 9 4 10 -4 11 -3 12 3 13 -4 15 -5 16 -2
=routine 1 -3 2 -5 3 -4 4 -3 5 -4 6 -3 7 -2 8 9 10 4 11 -5 12 -9 13 4 14 -8 15 -7 16 36
=safety 0 -2 2 -2 3 -3 4 -3 5 -2 6 -2 7 -6 8 -7 9 -6 10 -4 11 -4 12 7 13 43 14 -6 15 -6 16 3
=sewage 5 24 7 -13 16 -2
=shock 2 26 7 -4 8 -3 9 -2 10 3 11 -5 13 -2 16 -2
=smell 0 8 1 5 3 -3 4 -2 5 -2 6 -2 7 3 8 -6 10 -6 12 -6 13 -4 14 29 15 -3 16 -10
=smoke 0 -2 1 15 3 -2 4 -3 5 -2 6 -2 7 -2 8 -3 9 -2 10 -2 11 -5 12 -3 13 -2 14 9 15 -2 16 6
=socket 0 -2 1 -5 2 22 3 -3 4 -3 5 -4 6 -2 7 -5 8 59 9 -5 10 -4 11 -9 12 -9 13 -6 14 -5 15 -4 16 -14
=soon 4 28 7 -2 8 -2 9 -2 12 -5 13 -2 14 -2 16 -4
=spark 0 -2 1 -2 2 9 3 -2 5 -2 6 -2 7 -2 8 -5 10 -2 12 -3 13 -2 14 -3 15 5 16 10
=squeak 0 -2 1 -2 2 -2 3 -3 4 -2 5 -4 6 -3 7 -5 8 16 9 -5 10 5 11 4 12 24 13 -13 14 -7 15 15 16 -15
=stop 0 -2 7 2 16 8
=stuck 0 -2 1 -2 3 13 5 -2 6 -2 7 -2 8 2 9 -3 11 2 12 13 13 -4 14 -4 15 -3 16 -5
=sulphur 0 9 9 -3 12 -4 13 -2 14 13 15 -2 16 -4
=surface 0 -2 2 -2 3 -2 4 -3 5 -5 6 -2 7 -6 8 -6 9 -5 10 -3 12 66 13 -6 14 -3 15 -5 16 -15
=tobacco 1 -11 3 -7 4 -2 7 -3 8 -3 9 -2 10 -2 11 -2 12 -6 13 -3 14 44 15 7 16 -6
=touch 2 7 8 -2 11 -3
=trapped 3 20 10 -3 13 -3 14 -3
=tree 4 9 6 -4 7 -3 8 -10 9 -3 10 -2 11 -2 12 33 13 -3 14 2 15 -3 16 -8
=wall 0 -2 2 6 3 -3 4 19 6 -2 7 -7 8 -9 9 -6 10 -4 11 -4 12 21 13 -7 14 20 15 -6 16 -17
=water 0 -3 1 -3 3 -3 4 -4 5 14 6 -3 7 57 8 -7 9 -4 10 -4 12 -9 13 -7 14 -6 15 -6 16 -14
=way 0 -2 1 7 2 -4 3 -4 4 10 5 -3 7 -4 8 8 9 -6 11 -5 12 -4 13 -5 14 29 15 -3 16 -15
=we 0 3 3 12 4 3 6 -3 7 -6 10 -5 11 -4 12 -9 13 -5 16 15
=wet 0 -2 1 -2 3 -2 4 -3 5 35 6 -2 7 -6 8 -7 9 -9 10 -3 11 -3 12 23 13 -6 14 9 15 -5 16 -16
=wire 0 -2 2 35 3 -2 4 -6 5 -2 6 -3 7 -4 8 30 9 -4 10 -3 11 -3 12 -7 13 -5 14 -6 15 -4 16 -15
=work 3 -2 4 -3 7 -2 8 12 9 -3 10 2 12 6 13 -3 14 -3 15 -2
above+appliance 4 8 11 -5
above+blocked 4 -3 7 4
above+broken 4 3 7 -2 11 -4 12 12 14 -2
above+burn 1 7
above+burst 4 24 12 -9 14 -2 16 -3
above+close 3 22 7 -2 8 -2 9 -5 12 5 13 -3 14 -3 16 -5
above+cold 3 26 7 -2 9 -5 12 -4 13 -3 14 -3 16 -4
above+crack 4 5 12 -2
above+dirt 4 -7 12 17
above+door 1 -5 4 3 6 -3 12 11 14 7 16 -2
above+entrance 4 6
above+fall 4 5 7 2 12 -3 14 5
above+fire 1 20 12 -2 14 -2 16 -6
above+floor 12 7
above+flow 1 3
above+gush 5 5
above+heater 1 3 7 -2 9 -7 12 11 14 -2
above+ice 4 3
above+leak 5 19 7 -5 8 -2 9 -7 12 7 14 -3 16 -2
above+little 7 -2 9 -8 12 18
above+loose 2 -2 4 24 11 -2 12 -11 14 -2
above+masonry 4 21 7 -3 8 -2 9 -2 12 11 13 -2 14 -6 15 -2 16 -6
above+much 1 4 4 2 14 -2
above+not-close 6 -4 12 8
above+not-open 12 17 14 -8
above+open 4 2 14 2
above+person 1 -9 3 3 4 2 14 12
above+pest 4 -2 7 -2 8 -2 9 -2 12 -8 13 -2 14 33 15 -2 16 -4
above+piece 4 6 12 -2
above+railing 4 7 12 2
above+room 1 -3 5 25 7 -4 8 -2 12 -8 14 3 16 -2
above+safety 1 7
above+smoke 1 -10 14 16
above+surface 12 4
above+tobacco 1 -2 7 -2 12 -6 13 -2 14 25 15 -2 16 -3
above+trapped 3 5
above+tree 4 5 12 -2
above+wall 4 28 12 -12 14 -4 16 -2
above+water 4 -3 7 4
above+way 1 2 4 4 14 -3
above+we 4 16 12 -5 14 -2 16 -3
above+work 4 -4 7 5 12 9 16 -2
ajar+blocked 6 4
ajar+broken 6 2
ajar+door 6 7 12 -3
ajar+entrance 6 8
ajar+lock 6 2
ajar+much 6 3
ajar+not-close 6 7 12 -4
ajar+not-open 6 6
ajar+person 6 3
ajar+way 2 6 6 4 8 -2 14 -2
ajar+we 2 10 6 -4 8 -2
ajar+wire 2 10 6 -4 8 -2
alarm+battery 1 -8 12 -2 13 24 15 -2 16 -2
alarm+calling 7 -2 12 -2 13 -4 15 19 16 -3
alarm+door 1 9 13 -5
alarm+heater 3 2
alarm+inside 3 2
alarm+lamp 10 12 13 -4
alarm+lift 8 -8 10 14 13 -2
alarm+monoxide 0 7 1 -4 13 -2
alarm+nobody 1 -3 13 6
alarm+not-work 8 10 13 -2
alarm+person 1 6 13 4 15 -2 16 -3
alarm+ringing 0 2 1 7 13 5 15 -3
alarm+room 1 8 13 9 16 -6
alarm+routine 7 -2 8 -3 9 -2 10 -2 12 -3 13 38 14 -2 15 -3 16 -15
alarm+smell 1 2
alarm+way 4 -2 8 -2 12 -2 13 17 14 -4 16 -2
alarm+we 4 -2 8 -2 12 -2 13 17 14 -3 16 -2
alarm+work 1 2
appliance+basin 7 -14 11 20
appliance+broken 0 2 4 4 11 11 12 -10
appliance+burn 1 -18 11 20
appliance+burnt 2 5
appliance+cellar 1 4 8 -2 11 9 14 -2 16 -2
appliance+cold 7 -2 8 -2 9 -9 11 27 12 -2 13 -2 16 -3
appliance+crack 11 17 12 -6 16 -3
appliance+denied 1 -2 9 -7 11 18 14 -2 16 -4
appliance+dirt 9 -8 11 13 14 -2
appliance+door 3 -3 6 -2 11 25 12 -10 13 -2 16 -2
appliance+fall 8 -2 11 17 12 -2 16 -3
appliance+fire 1 12 16 -7
appliance+fitting 11 17 12 -10
appliance+flood 5 9 11 -5
appliance+flow 1 8 7 -2 11 9 16 -3
appliance+gas 0 7 1 -7 2 -3 8 -2 11 19 16 -6
appliance+heater 9 -12 11 21 14 -2
appliance+hot 7 -2 8 -2 9 -2 11 20 12 -2 13 -2 16 -3
appliance+ice 4 -11 11 15
appliance+inside 11 3
appliance+lamp 8 -9 11 22 16 -3
appliance+leak 0 7 7 -7 11 10 12 -2
appliance+little 11 7
appliance+loose 4 4 11 -2
appliance+masonry 11 6
appliance+noise 11 26 15 -13 16 -2
appliance+not-close 6 -2 11 20 12 -7 16 -3
appliance+not-open 3 -3 11 11 12 -2 13 -2
appliance+not-stop 0 2
appliance+not-work 7 -2 8 -5 9 -2 11 27 12 -2 13 -2 14 -2 16 -4
appliance+piece 11 3
appliance+pipe 0 3 5 2 11 -2
appliance+power 8 -4 11 8
appliance+ringing 11 14 12 -2 13 -2 16 -2
appliance+room 5 4 8 -2 11 11 12 -2 16 -2
appliance+shock 2 15 11 -10
appliance+smell 11 10 14 -3 16 -2
appliance+smoke 1 23 11 -14 14 -2
appliance+socket 2 3 8 23 11 -14 16 -2
appliance+spark 2 -5 11 9 16 -2
appliance+squeak 8 -2 11 19 12 -3 16 -2
appliance+stuck 8 -5 11 20 12 -4 16 -2
appliance+surface 11 9 12 -3
appliance+touch 2 5 11 -3
appliance+water 7 -15 11 27 12 -3
appliance+we 2 3 7 -2 8 -3 11 13 14 -2 16 -2
appliance+work 8 6 11 5 16 -2
bare+cellar 2 2 8 -2
bare+lamp 2 2 8 -2
bare+pest 2 4
bare+power 2 2
bare+socket 2 2
bare+way 2 7 8 -3
bare+wire 2 10 8 -3
basin+blocked 5 16 7 12 8 -2 9 -2 10 -2 12 -3 13 -4 14 -2 15 -2 16 -5
basin+broken 5 3 7 20 8 -2 12 -3 13 -2 14 -2 16 -4
basin+burst 7 4
basin+ceiling 5 5 7 -5
basin+cellar 7 -16 14 22
basin+close 7 18 12 -2 13 -2 16 -5
basin+cold 7 10 9 -3
basin+denied 7 9 16 -4
basin+drip 7 21 8 -2 9 -2 12 -2 13 -2 14 -2 16 -5
basin+flood 5 18 7 -9
basin+floor 5 7 7 -4
basin+flow 7 30 8 -2 9 -3 10 -2 11 -2 12 -3 13 -2 14 -2 15 -3 16 -5
basin+gas 0 5 7 -2
basin+gush 7 13
basin+help 7 3
basin+hot 7 10 9 -3
basin+leak 5 -5 7 23 11 -2 12 -2 16 -3
basin+little 5 -4 7 12
basin+lock 3 7 7 -2
basin+loose 7 15 12 -3 16 -3
basin+much 5 -3 7 5
basin+nobody 7 21 12 -2 14 -2 16 -7
basin+not-close 5 8 7 -6
basin+not-leave 3 7 7 -2
basin+not-open 3 2 5 4 7 -3
basin+not-stop 0 3 5 8 7 -2
basin+not-work 7 19 8 -2 12 -2 13 -2 16 -4
basin+open 5 2
basin+past 5 -3 7 3
basin+person 3 3 7 10 16 -2
basin+piece 7 8 8 -4 16 4
basin+pipe 7 5
basin+power 5 2 7 -2
basin+room 5 3 7 17 8 -2 12 -2 16 -5
basin+sewage 5 22 7 -13 16 -2
basin+shock 2 13 7 -7
basin+smell 7 23 8 -2 9 -2 11 -2 12 -3 13 -3 14 4 15 -2 16 -5
basin+socket 7 12 8 -4 16 -2
basin+squeak 5 -4 7 5
basin+stop 7 4
basin+stuck 7 8 8 -4 16 4
basin+trapped 3 2
basin+water 5 13 7 -3 11 4 12 -2 16 -2
basin+way 5 -2 7 3
basin+we 5 -2 7 6 16 5
basin+work 7 -6 16 11
battery+broken 1 5 14 -2
battery+fire 1 13 16 -7
battery+much 1 2
battery+nobody 1 -3 13 6
battery+person 1 5 14 -2
battery+ringing 1 -12 13 20
battery+room 1 2
battery+smoke 1 2
bias 0 -3 1 -2 3 -3 4 -3 6 -4 7 2 10 -3 11 -3 12 5 13 2 16 13
blocked+close 7 8 16 -2
blocked+denied 9 5
blocked+door 6 6 12 -2
blocked+fall 4 -4 7 6
blocked+flow 7 3
blocked+heater 7 -2 9 20 12 -2 13 -2 16 -3
blocked+lift 3 -2 7 -3 8 -2 9 -2 10 24 12 -2 13 -2 14 -2 16 -3
blocked+move 10 6
blocked+much 10 6
blocked+not-close 6 2 12 -2
blocked+not-open 6 4
blocked+person 6 4 7 8 12 -3 16 -2
blocked+room 7 8
blocked+safety 7 -2 12 -3 13 22 16 -6
blocked+sewage 5 21 7 -13 16 -2
blocked+water 4 -4 5 -2 7 28 8 -2 9 -3 12 -3 13 -2 14 -2 16 -4
blocked+work 4 -3 7 4
broken+burn 1 -2 2 3
broken+ceiling 4 -2 7 31 8 -2 12 -8 13 -2 14 -2 16 -5
broken+cellar 13 7
broken+close 6 4 12 -3 13 6 16 -2
broken+denied 7 -2 8 -2 12 -2 16 15
broken+dirt 6 -6 14 8
broken+door 3 -2 4 -2 6 22 7 -3 8 -3 9 -2 10 -2 11 -2 12 10 13 -4 15 -3 16 -6
broken+entrance 4 -2 6 5 8 2 12 -6 13 -2 14 16 15 -2
broken+fall 4 14 12 -4 16 -2
broken+fitting 3 -2 4 -3 6 -3 7 -5 8 -5 9 -3 10 -3 11 5 12 29 13 9 14 -4 15 -3 16 -9
broken+gas 0 14 5 -2 7 -2 11 -2
broken+heater 7 -2 8 -2 9 23 12 -4 13 -2 14 -2 16 -4
broken+help 4 15 8 -2 12 -3 16 -2
broken+inside 3 -3 8 13 14 -2
broken+intruder 6 10 14 -2
broken+key 3 3 7 -2 8 -3 9 -2 12 -4 13 21 14 -2 16 -4
broken+lamp 6 -4 8 31 10 -15 12 -3 14 -2 16 -2
broken+leave 2 4
broken+lift 3 6 6 -2 7 -4 8 5 9 -2 10 25 11 -2 12 -5 13 -3 14 -4 15 -2 16 -6
broken+lock 6 8 12 -13 13 21 14 -2 16 -2
broken+loose 4 13 6 -3 11 -3 12 -4
broken+masonry 4 -8 6 10 7 -2 12 5 14 2
broken+much 1 2
broken+not-close 6 2
broken+not-stop 0 2 5 19 7 -8 12 -2 16 -3
broken+open 4 -2 6 8 12 -2 14 -2
broken+past 3 11 7 -2 8 -2 10 -9 12 23 13 -2 14 -2 16 -12
broken+person 3 15 6 2 8 2 10 -10 12 -2 14 -2 16 -2
broken+pipe 0 7 5 22 7 -7 8 -2 9 -2 12 -4 13 -2 16 -4
broken+railing 4 2
broken+room 3 -2 6 25 7 2 8 5 12 -12 13 -3 14 -3 15 -2 16 -4
broken+smell 1 -2 2 3
broken+smoke 1 2
broken+socket 1 -2 7 -3 8 33 9 -2 10 -2 12 -5 13 -2 14 -2 15 -2 16 -6
broken+trapped 3 7 13 -6
broken+tree 4 5 6 -4
broken+wall 2 3 4 3
broken+water 5 6
broken+way 4 8 7 -4 8 -5 9 -2 10 -2 12 27 13 -3 14 -6 15 -2 16 -5
broken+we 3 6 13 -6
broken+wire 2 4
burn+cellar 1 3 8 2
burn+dirt 1 16 14 -7
burn+door 1 4
burn+fall 1 6 14 -2
burn+fitting 1 9 12 -2
burn+floor 1 5
burn+lamp 1 -21 8 25
burn+much 1 4 2 -2
burn+person 1 3
burn+room 1 15 8 -2 14 -3 16 -2
burn+safety 1 9 14 -2
burn+smell 2 5 8 -2
burn+smoke 1 6 2 -2
burn+socket 1 -2 2 3
burn+tobacco 1 11 8 -2 14 -4
burn+way 1 6 2 -3 8 2
burn+we 1 7 8 4 14 -4
burn+wire 1 6 2 -3
burnt+cellar 1 4
burnt+door 8 14 12 -4 16 -2
burnt+floor 8 4
burnt+heater 0 6 9 -4
burnt+hot 1 3
burnt+ill 0 3 9 -2
burnt+lamp 8 15 12 -3 14 -2 16 -2
burnt+much 1 6 14 -3
burnt+noise 1 4
burnt+not-open 1 2
burnt+past 1 4
burnt+pipe 1 3
burnt+smell 1 15 14 -5
burnt+smoke 1 2
burnt+socket 1 -3 2 12 8 -2
burnt+spark 2 5
burnt+way 1 7 8 3 14 -5
burnt+we 1 6 14 -3
burnt+wire 2 3
burst+door 6 4
burst+gush 5 12 7 -8
burst+heater 5 17 9 -10
burst+intruder 6 4
burst+little 5 -3 7 3
burst+masonry 4 24 12 -9 14 -2 16 -3
burst+not-hold 6 4
burst+paper 12 -2 16 13
burst+past 5 -4 7 5
burst+pipe 5 3 7 9
burst+squeak 5 -3 7 3
burst+water 5 16 7 -14
burst+way 5 7 7 -7
burst+we 5 2
calling+help 3 10 10 -2 15 -2
calling+inside 3 4 10 -2
calling+lift 3 25 10 -6 15 -8 16 -2
calling+noise 15 6
calling+person 3 14 7 -4 8 -3 9 -2 10 -5 11 -2 12 -3 13 -3 14 -3 15 24 16 -8
calling+pipe 5 -2 7 36 8 -3 9 -3 12 -3 13 -2 14 -2 15 -9 16 -5
calling+room 15 4
calling+tobacco 7 -2 12 -2 13 -2 14 -5 15 21 16 -3
calm 0 -12 1 -12 2 -9 3 -8 4 -8 5 -9 6 -9 7 7 8 5 9 5 10 -2 11 -2 12 12 13 9 14 5 15 3 16 25
ceiling+cellar 2 4 4 13 8 -2 12 -5 14 -2 16 -2
ceiling+crack 7 -2 12 19 13 -2 14 -2 16 -4
ceiling+dirt 4 -2 7 -2 8 -2 9 -2 12 -6 13 -2 14 26 15 -2 16 -4
ceiling+drip 4 -3 5 14 7 -8
ceiling+fall 4 20 12 -7
ceiling+fire 1 7 16 -2
ceiling+flood 12 2
ceiling+flow 2 3 5 5
ceiling+gush 5 6
ceiling+heater 1 3 4 -3
ceiling+hiss 5 5
ceiling+lamp 2 11 5 -6 7 -2
ceiling+loose 1 2 2 4 4 4 5 3 7 -2 8 -2 12 -4
ceiling+masonry 4 24 8 -2 12 -8 14 -2 16 -2
ceiling+much 4 2 5 9 12 -2
ceiling+nobody 5 3
ceiling+not-open 5 3
ceiling+past 5 -5 12 8
ceiling+person 4 -3 5 3 15 3
ceiling+piece 4 7 12 -3
ceiling+room 1 3 4 16 5 7 7 -6 12 -6 14 -2 16 -2
ceiling+smoke 1 4 4 -4
ceiling+spark 2 -9 4 11
ceiling+stuck 4 5 12 -3
ceiling+surface 5 -5 7 -2 8 -2 12 24 13 -2 14 -2 16 -3
ceiling+water 2 5 5 -3 7 -3 12 6
ceiling+way 1 3 4 2
ceiling+we 4 3 12 -2 15 4
ceiling+wet 5 3
ceiling+wire 2 15 4 -7 8 -2
cellar+dirt 3 3 14 -3
cellar+door 3 2 5 -2 6 -3 7 -2 8 -3 9 -2 10 -2 11 -2 12 33 13 -5 14 -4 15 -3 16 -4
cellar+drip 5 -2 7 15 12 -2 14 -2 16 -2
cellar+fire 1 19 11 -4 16 -6
cellar+fitting 1 2 6 -2 12 8
cellar+flood 5 18 12 -2 14 -3 16 -2
cellar+gas 0 8 15 -2
cellar+heater 1 3 5 -2 8 -2 9 -7 12 -4 14 19
cellar+hot 1 4
cellar+ill 1 3
cellar+intruder 7 -2 8 -3 9 -2 12 -4 13 28 14 -3 16 -4
cellar+key 13 7
cellar+lamp 1 -4 8 23 9 -2 12 -3 13 -2 14 -3 16 -2
cellar+lift 3 -3 8 -2 10 19 12 -2 14 -3 16 -2
cellar+little 1 2
cellar+loose 2 3 4 2 12 -2
cellar+masonry 4 17 12 -5 14 -2 16 -2
cellar+meter 0 2 14 -2
cellar+much 4 2 5 2
cellar+noise 1 5
cellar+not-close 3 7 12 -5
cellar+not-hold 3 -3 8 -2 10 11 14 -2
cellar+not-leave 3 4 12 -3
cellar+person 3 4
cellar+pest 8 -3 12 -2 14 15 16 -2
cellar+piece 12 5
cellar+pipe 5 -2 7 15 12 -2 14 -3 16 -2
cellar+power 8 24 12 -4 13 -2 14 -3 16 -4
cellar+smell 0 2 1 3 7 -8 8 -4 9 -2 11 -2 12 -4 13 -3 14 30 15 -2 16 -4
cellar+smoke 1 13 14 -4 16 -2
cellar+spark 1 5 2 9 14 -2
cellar+squeak 4 2
cellar+stuck 3 -2 7 -2 8 -4 9 -2 10 -2 11 -2 12 32 13 -3 14 -4 15 -2 16 -5
cellar+sulphur 0 7 14 -4
cellar+surface 12 7
cellar+trapped 3 9 14 -3
cellar+tree 4 2
cellar+wall 12 7
cellar+water 5 29 7 -9 8 -2 12 -3 13 -2 14 -2 16 -2
cellar+we 2 3 4 -2 6 -2 7 -3 8 18 9 -4 11 2 12 -8 13 -5 14 16 15 -4 16 -12
cellar+wet 5 -2 9 -7 12 -4 14 22
cellar+wire 2 8 4 -2 8 -3
close+cold 3 20 9 -4 12 -3 13 -3 14 -2 16 -3
close+dirt 14 -11 16 18
close+door 6 -2 7 -2 8 -2 9 -2 10 3 13 -7 14 -2 15 -2 16 22
close+entrance 7 -2 8 -2 9 -2 12 -7 13 -5 14 -3 15 20 16 9
close+fitting 12 -3 13 8 16 -2
close+heater 9 9 16 -2
close+help 10 9 12 -2 16 -3
close+hot 9 9 16 -2
close+lift 10 8 12 -2 16 -3
close+little 8 -2 13 9 16 -2
close+lock 6 3 7 -2 8 -3 12 -5 13 5 14 -2 15 -2 16 10
close+paper 16 8
close+person 3 2
close+room 3 3
close+squeak 8 -2 13 9 16 -2
close+stuck 3 3
close+surface 12 -4 14 13 16 -3
close+tobacco 12 -4 14 13 16 -3
close+water 7 8 16 -2
close+we 7 -2 8 -2 12 -6 13 -3 14 2 15 21 16 -4
close+wire 2 -2 7 -2 8 32 9 -2 12 -3 13 -4 15 -2 16 -10
close+work 3 -2 10 6 12 8 16 -5
cold+fitting 12 2
cold+gas 9 3
cold+heater 7 -2 9 18 12 -2 16 -2
cold+help 9 8 16 -2
cold+hot 7 16 9 -6
cold+hotWater 9 7
cold+leak 7 4
cold+little 9 10
cold+much 9 7 16 -2
cold+not-close 12 3
cold+person 9 2
cold+pipe 7 4
cold+room 7 -3 8 -3 9 30 11 -2 12 -4 13 -2 14 -2 15 -2 16 -5
cold+water 7 4 8 -2 9 17 11 -2 12 -2 13 -2 16 -4
cold+we 3 -2 7 -3 8 -2 9 31 12 -3 13 -2 14 -2 15 -2 16 -10
crack+fall 4 -7 12 7
crack+floor 12 4
crack+little 12 7
crack+loose 4 9 12 -8
crack+masonry 4 -5 12 15 16 -3
crack+open 4 5 12 -4
crack+wall 4 -2 7 -2 8 -2 9 -2 11 -2 12 30 13 -2 14 -4 15 -2 16 -5
crack+we 4 -2 12 16 16 -5
denied+dirt 9 -5 11 8
denied+drip 7 4
denied+fire 1 -3 11 8 16 -4
denied+gas 1 -3 11 8 16 -4
denied+heater 7 -2 8 -2 9 21 11 8 12 -2 13 -2 14 -3 16 -11
denied+lamp 7 -2 8 35 9 -3 11 -2 12 -3 13 -2 14 -2 15 -2 16 -13
denied+leak 7 3
denied+noise 9 -2 15 20 16 -9
denied+person 8 4
denied+power 8 -9 16 20
dirt+door 3 4 6 -6 14 6
dirt+entrance 6 -4 12 -5 13 -2 14 29 15 -2 16 -4
dirt+fall 4 -8 12 -3 14 21 16 -2
dirt+fire 1 20 14 -9 16 -5
dirt+fitting 10 -5 12 -2 14 13
dirt+flood 5 -17 14 23
dirt+floor 12 -4 14 15
dirt+gas 0 3 14 -3
dirt+heater 5 4 9 12 11 4 14 -13
dirt+inside 3 6 10 -3 14 4
dirt+lift 10 -5 14 10
dirt+masonry 4 2 6 -6 14 5
dirt+much 14 5
dirt+nobody 12 -2 14 14 16 -3
dirt+not-open 3 6 12 18 14 -11 16 -2
dirt+not-work 3 5
dirt+open 4 4 14 -4
dirt+person 1 3 14 13 15 -2 16 -7
dirt+pest 12 -2 14 16 16 -3
dirt+room 3 3 5 2 14 2
dirt+smell 0 2 9 13 12 -2 14 2 16 -3
dirt+smoke 1 11 14 -9
dirt+socket 2 2
dirt+spark 2 2
dirt+trapped 3 9 14 -3
dirt+tree 12 -2 14 12 16 -4
dirt+wall 1 6 14 -3
dirt+water 5 9 9 -2 14 -3
dirt+way 1 -2 7 -2 8 -3 9 -2 12 -4 13 -2 14 23 15 -2 16 -4
dirt+we 1 2 3 8 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 11
dirt+wet 5 6 7 -2 9 -2 12 -5 14 9
door+entrance 6 22 7 -2 8 -2 9 -2 10 -2 11 -2 12 -4 16 -4
door+fall 4 -2 6 -2 8 -2 9 -2 11 -2 12 25 13 -3 14 -2 15 -2 16 -4
door+fitting 3 3 6 24 8 -2 12 -5 13 -3 14 -3 15 -2 16 -3
door+flow 5 3
door+heater 9 4
door+help 3 8 10 3 12 -2 16 -4
door+hiss 3 3
door+hot 9 8 12 -2
door+ice 4 11 12 -2 15 -2
door+inside 10 -2 11 2
door+intruder 6 15 12 -5 13 -3 15 -2
door+key 3 -2 12 -4 13 8 14 -2 15 -2 16 11
door+lamp 2 8 8 9 12 -4 16 -2
door+leak 11 5
door+lift 3 3 6 -4 10 19 12 -9 16 -3
door+little 11 7
door+lock 6 8 12 -4 13 -8 16 13
door+loose 4 3 6 -2 7 -5 8 -2 9 -2 12 27 13 -3 14 -2 15 -2 16 -5
door+masonry 6 -6 14 7
door+much 4 7 12 -9 15 11
door+nobody 3 -5 10 7
door+noise 2 -4 12 -3 15 16
door+not-close 6 -10 10 8 11 2 12 17 13 -2 14 -2 15 -3
door+not-hold 6 4
door+not-leave 3 19 6 -2 12 -4 16 -5
door+not-open 3 18 8 -2 9 -2 10 -5 11 4 12 -6 13 5 15 -2 16 -4
door+not-work 3 13 8 -2 9 -2 10 -2 11 -2 12 6 13 -4 16 -2
door+open 3 -5 6 -2 10 6 12 10 13 -2
door+past 12 -7 14 22 15 -2 16 -4
door+person 8 -2 12 -6 13 2 14 3 15 -5 16 15
door+piece 3 -3 10 4 11 2 12 2
door+ringing 1 12 13 -7
door+room 0 -2 1 -2 3 13 6 10 7 -2 8 -3 9 -2 10 -2 11 -2 12 2 13 -3 14 2 15 -2 16 -4
door+safety 12 8
door+smoke 12 -2 14 8
door+spark 2 5 8 -4 15 6
door+squeak 6 -2 7 -2 8 -3 9 -2 10 -2 11 -2 12 -9 13 -3 14 -3 15 39 16 -5
door+stuck 3 -3 10 2 11 5 12 6 16 -2
door+surface 1 8 12 -2 14 -4
door+trapped 3 3
door+water 5 2
door+way 8 -2 13 -2 14 18 15 -3 16 -4
door+we 3 8 12 -5 13 7 15 -2 16 -3
door+work 3 -2 10 6 12 8 16 -5
drip+heater 7 -6 9 20 12 -2 13 -2 16 -2
drip+help 7 3
drip+leak 7 17 9 -2 12 -2 15 -2 16 -4
drip+little 9 11 12 -2
drip+loose 4 -3 5 7 7 -2
drip+not-stop 7 7
drip+person 7 5
drip+pipe 5 -2 7 13 9 2 12 -2 14 -2 16 -2
drip+room 5 5 7 7 16 -3
drip+socket 2 12 7 -4 8 -4
drip+water 2 3 4 -3 5 7 7 -3
drip+we 7 6 16 -2
entrance+fall 2 -2 4 4 6 5 12 -3 15 2
entrance+fire 1 5
entrance+fitting 6 25 12 -19
entrance+ice 4 14
entrance+intruder 6 11 14 -2
entrance+key 7 -2 8 -2 9 -2 12 -6 13 29 14 -2 15 -2 16 -5
entrance+lamp 6 -5 8 20 12 -3 14 -3 16 -2
entrance+lock 6 15 13 -5 14 -2
entrance+loose 4 13 6 -3 12 -4
entrance+masonry 4 -3 6 11 12 -5 14 3
entrance+much 12 9 13 -2 14 -2 15 7 16 -3
entrance+noise 6 -12 15 13
entrance+not-close 6 17 12 -9 13 -2 15 6
entrance+not-open 6 2 13 6
entrance+not-work 6 4 12 -2 13 7
entrance+open 4 -2 6 2 8 -2 12 27 13 -3 14 -5 15 -4 16 -4
entrance+person 1 5 6 3 14 -2
entrance+spark 2 -2 15 4
entrance+squeak 6 -3 7 -2 8 -3 9 -2 10 -2 11 -2 12 28 13 -3 14 -3 16 -4
entrance+surface 12 8
entrance+tree 4 3 6 -2
entrance+we 1 4 3 -2 12 -4 13 -2 14 6 15 14 16 -9
entrance+work 12 11 14 -2 16 -2
fall+fitting 3 9 6 -2 12 8 13 -2 16 -3
fall+heater 8 -2 9 18 12 -4 16 -3
fall+help 4 15 8 -2 12 -3 16 -2
fall+ice 4 3
fall+lamp 8 19 12 -3 16 -3
fall+loose 4 2 12 -2
fall+masonry 4 9 12 6 14 -3
fall+much 4 -3 5 4 14 4
fall+nobody 14 3
fall+noise 4 -4 15 5
fall+not-close 6 6
fall+not-leave 3 7
fall+not-stop 4 -3 5 5
fall+open 4 -5 12 9 14 -3
fall+person 1 5 4 -2 8 7 12 -2 14 -4 15 3
fall+piece 4 10 12 -3
fall+pipe 4 -5 5 7
fall+railing 4 14 12 -6
fall+room 1 3 4 -9 12 15 14 -3
fall+smoke 1 8 14 -6
fall+soon 4 6
fall+spark 15 4
fall+surface 12 14 16 -2
fall+tobacco 1 11 8 -2 14 -4
fall+tree 4 9 12 -3
fall+wall 4 24 5 5 7 -2 8 -2 12 -8 13 -2 14 -4 16 -4
fall+water 4 -4 7 6
fall+way 4 16 12 -4 16 -2
fall+we 4 2 15 4
fall+work 4 -4 7 6
fire+fitting 1 5 16 -2
fire+flood 1 -8 5 -6 16 16
fire+flow 1 4
fire+gas 1 -11 11 17 16 -5
fire+heater 0 4 1 7 9 -4 16 -3
fire+help 1 -3 16 4
fire+ill 0 5 1 -4
fire+inside 1 11 10 -6 16 -2
fire+lift 1 11 10 -6 16 -2
fire+little 1 2
fire+meter 1 -4 2 8 16 -3
fire+much 1 4 16 -2
fire+open 1 7 16 -2
fire+paper 1 -8 5 -2 16 12
fire+past 1 -3 16 4
fire+person 0 3 1 15 14 -3 16 -7
fire+room 1 7 16 -2
fire+smoke 1 -18 16 19
fire+spark 1 -4 2 8 16 -3
fire+wall 1 6 14 -3
fire+way 1 8 16 -3
fire+we 1 17 16 -9
fitting+flood 5 -4 12 15 16 -8
fitting+floor 4 11 9 -2 12 -4
fitting+flow 5 2 7 -2 12 4
fitting+heater 2 2 4 6 12 -4
fitting+inside 10 -4 14 8
fitting+key 12 -3 13 9 16 -2
fitting+leak 12 6
fitting+lift 10 -4 14 8
fitting+little 8 -2 12 14 13 -2 16 -2
fitting+lock 6 -2 12 -14 13 27 16 -2
fitting+loose 2 2 7 -2 8 -3 9 -3 12 18 13 -3 16 -2
fitting+masonry 4 8 12 -3
fitting+much 1 5 16 -2
fitting+noise 12 -5 15 14
fitting+not-close 6 -2 7 -2 12 22 13 -2 14 -2 16 -3
fitting+not-leave 3 11 12 -2 16 -2
fitting+open 9 9 12 -5
fitting+past 5 -4 12 15 16 -8
fitting+person 1 6 6 -2 12 4 14 -2 16 -2
fitting+piece 12 14 16 -3
fitting+room 1 2 6 -2 12 11 14 -2
fitting+routine 5 -4 12 15 16 -8
fitting+smell 0 3 9 -2
fitting+smoke 1 12 12 -2 14 -4
fitting+stuck 3 -2 4 -2 7 -2 8 -2 9 -2 12 27 13 -3 14 -2 16 -5
fitting+surface 7 -2 12 14 16 -2
fitting+trapped 3 3
fitting+tree 12 14 16 -3
fitting+wall 2 6 9 -2 12 -2
fitting+water 5 3
fitting+way 4 4 7 -2 8 -2 9 -2 12 10 13 -2 16 -2
fitting+we 9 5 12 5 16 -2
fitting+wire 2 3
flood+much 5 8 16 -2
flood+not-open 5 4 7 -2
flood+not-stop 5 6 7 -3
flood+paper 1 -2 16 2
flood+past 5 -14 12 8 14 -2 16 14
flood+person 5 8 15 -2
flood+room 5 22 11 -5 16 -8
flood+routine 5 -2 12 10 16 -6
flood+socket 2 11 5 -5 8 -3
flood+surface 12 2
flood+water 5 5
flood+way 5 21 14 -6 16 -3
flood+we 5 18 14 -2 15 -2 16 -3
floor+flow 5 7
floor+gush 5 3
floor+heater 1 2 4 4 12 -2
floor+inside 8 -4 10 6
floor+lamp 8 2 10 3
floor+lift 2 -3 3 6 8 -4 10 15 12 -3 14 -2 16 -2
floor+little 8 -2 10 10 12 4 14 -2 16 -2
floor+loose 1 3 4 -3
floor+masonry 4 8 12 -3
floor+much 4 -5 5 12
floor+not-move 3 14 10 -11
floor+not-stop 4 -3 5 5
floor+open 5 4 7 -2
floor+person 2 -6 15 13 16 -2
floor+power 5 2
floor+room 5 6 7 -2
floor+routine 2 -4 10 5
floor+sewage 5 6 7 -2
floor+shock 2 -5 10 7
floor+smell 1 2
floor+smoke 1 3 4 -3
floor+spark 2 -9 15 19 16 -2
floor+squeak 7 -3 8 -5 9 -2 10 -3 11 -2 12 38 13 -3 14 -3 15 -4 16 -6
floor+wall 4 -3 5 5
floor+water 5 9 7 -4
floor+way 4 4 8 4 12 -3 14 5
floor+we 2 -3 3 9 10 -3
floor+wet 5 3 12 -5 14 10
flow+gush 5 3
flow+heater 1 2 5 3 7 -2 9 8 16 -3
flow+lamp 2 11 5 -4 7 -3 8 -2
flow+leak 5 6 7 -2
flow+lift 10 6
flow+much 5 7 7 -4 15 4
flow+noise 5 -5 15 6
flow+not-close 5 3
flow+not-open 5 3
flow+not-work 10 6
flow+open 15 4
flow+person 5 -11 14 -2 15 18
flow+room 5 8
flow+sewage 5 6
flow+smoke 1 10 11 -8
flow+socket 2 6 7 -3
flow+surface 12 5
flow+wall 5 5 7 -2
flow+water 2 7 5 20 7 -10 8 -3 12 -2 15 -2
flow+way 5 6 7 -8 14 -3 15 15
flow+we 3 -2 5 -2 7 4 9 7 10 6 16 -3
gas+gush 0 7 2 -2 8 -4
gas+heater 7 -2 9 21 13 -5 16 -6
gas+hiss 0 4 16 -2
gas+key 9 8 13 -4 16 -2
gas+lamp 8 -4 11 10 16 -2
gas+leak 0 14 11 -8
gas+meter 7 -2 8 -2 9 -2 12 -2 13 -2 14 -2 16 18
gas+much 0 2
gas+noise 0 2 15 -2
gas+not-stop 0 7 7 -2 11 -3
gas+not-work 11 4 16 -2
gas+paper 0 3 12 -2 16 10
gas+person 0 15 15 -2
gas+pipe 0 12 7 -2
gas+power 0 7 2 -2 8 -4
gas+room 0 4
gas+routine 16 9
gas+smell 0 16 11 -2 14 -3 16 -3
gas+spark 2 -5 11 10 16 -2
gas+stop 0 -2 16 10
gas+water 9 3
gas+way 0 5 14 -3
gas+we 0 20 12 -2 14 -2 15 -3 16 -4
gush+heater 5 4
gush+hiss 5 5
gush+hotWater 5 2
gush+meter 2 -4 5 -3 8 11
gush+move 5 4
gush+nobody 5 2
gush+not-close 5 14 7 -11
gush+open 5 2
gush+person 5 6
gush+pipe 5 24 7 -19
gush+power 0 3 2 -6 5 -6 7 -2 8 15
gush+room 2 -3 5 2 8 8
gush+wall 5 5
gush+water 5 16 7 -14
gush+we 5 7
gush+wet 5 5
heater+help 5 -8 7 10 9 3 16 -3
heater+hiss 9 11 16 -2
heater+hot 1 4 7 -2 9 17 12 -3 13 -2 16 -3
heater+hotWater 5 2
heater+ill 0 16 1 -6 9 -4
heater+inside 3 3 10 -2
heater+key 9 13 13 -6 16 -3
heater+lamp 0 2
heater+leak 5 6 7 -8 8 -2 9 13 11 -2 12 5 13 -2 14 -2 16 -2
heater+lift 3 3 10 -2
heater+little 7 -5 8 -2 9 9 12 10 13 -2 14 -2 16 -2
heater+loose 1 3 2 3 4 -4 8 -2 9 9 12 -3 16 -2
heater+masonry 4 7 12 -3
heater+much 5 -4 7 9 9 -3
heater+noise 1 3 9 22 12 -2 15 -10 16 -2
heater+not-stop 9 10 16 -2
heater+not-work 7 -2 8 -2 9 26 11 -2 12 -2 13 -2 16 -6
heater+open 9 6 12 -3
heater+person 0 4 1 -4 3 2 9 5 16 -3
heater+piece 4 7 9 -2
heater+pipe 2 -4 7 -3 9 17 15 -2
heater+room 0 28 7 -2 8 -2 9 -9 12 -2 13 -2 14 -2 16 -3
heater+routine 7 -2 8 -2 9 29 12 -3 13 -2 16 -12
heater+shock 2 5 9 -3
heater+smell 0 4 1 2 9 12 14 -11
heater+smoke 1 12 4 -4 14 -5
heater+socket 2 4 9 -2
heater+spark 1 2 2 -2 9 8
heater+sulphur 0 7 9 -4
heater+wall 2 3
heater+water 5 -2 7 11 9 -3
heater+way 1 5 4 8 5 3 9 -2 12 -3 14 -3
heater+we 0 7 9 10 12 -2 14 -2 16 -4
heater+wet 5 3 7 -2 8 -2 9 -10 12 -5 14 26 16 -2
heater+wire 2 6 9 -2 12 -2
heater+work 0 4 9 -2
help+inside 3 7 10 -6
help+lamp 8 9
help+lift 3 18 10 -2 12 -2 15 -2 16 -5
help+much 5 -10 7 13 9 2 16 -2
help+not-open 3 8 10 -4
help+not-work 9 4 16 -3
help+past 1 -5 16 5
help+person 3 7 7 2 9 7 10 -2 15 -2 16 -5
help+room 8 -3 9 31 12 -2 13 -2 16 -16
help+water 5 -8 7 11 9 -2
help+way 4 13 8 3 12 -4 16 -3
help+we 7 2 9 4 16 -3
help+work 10 9 12 -2 16 -3
hiss+meter 0 3 16 -2
hiss+not-open 3 2
hiss+person 3 3 5 2
hiss+piece 3 3
hiss+room 3 3 5 2
hiss+smell 0 2
hiss+stuck 3 3
hold+routine 8 -2 12 -2 13 -2 16 14
hot+lamp 2 2 7 -2 8 20 9 -3 11 -2 12 -2 13 -2 16 -4
hot+leak 7 3
hot+little 7 3
hot+masonry 2 3
hot+noise 1 5
hot+person 2 2
hot+pipe 7 3
hot+room 2 2
hot+smell 1 3 2 3 8 -3
hot+socket 2 10 8 -6
hot+spark 1 5
hot+squeak 2 2
hotWater+little 9 7
hotWater+much 5 2
ice+much 4 12 12 -2 15 -2
ice+way 4 12 14 -2
ill+lamp 0 2
ill+monoxide 0 2
ill+person 0 8 1 -5
ill+ringing 0 2
ill+smoke 1 5
ill+way 1 32 7 -2 8 -4 12 -3 13 -2 14 -5 15 -2 16 -5
ill+we 0 9 9 -2
ill+work 0 5 9 -2
inside+lamp 3 -5 8 4 10 7
inside+lift 3 3 7 -2 9 -2 10 10 11 -2 12 -3 13 -2 14 11 15 -2 16 -4
inside+loose 3 21 4 -2 7 -2 8 -2 12 -2 16 -5
inside+nobody 3 -15 10 16
inside+not-leave 3 6 10 -3
inside+not-move 3 13 8 -2 10 -11
inside+not-open 3 6 14 -2
inside+not-work 3 8 14 -2
inside+person 3 5 10 -5 14 7
inside+piece 3 3 10 -3 11 3
inside+ringing 3 3
inside+smell 3 -3 10 -13 14 25
inside+stuck 3 4 10 10 12 -2 16 -3
inside+tobacco 3 -12 14 13
inside+trapped 3 6 10 -4
inside+we 3 36 4 -2 7 -2 8 -2 9 -2 10 -6 12 -3 13 -2 14 -3 15 -2 16 -8
intruder+lock 6 5 13 -2
intruder+noise 6 6 15 -4
intruder+not-close 6 16 12 -7 13 -2 15 -3
intruder+not-hold 6 4
intruder+not-work 6 6 13 -2
intruder+wall 6 2
intruder+way 6 6 15 -4
intruder+we 6 6 15 -4
key+leave 8 -2 13 16 16 -5
key+lock 6 2 13 -2
key+loose 7 -2 8 -3 9 -2 12 -3 13 21 16 -4
key+not-close 6 2 13 -2
key+not-open 12 -3 13 16 16 -2
key+not-work 7 -2 8 -3 9 -2 10 -2 11 -2 12 -2 13 24 16 -4
key+person 12 -2 13 -19 15 -2 16 28
key+room 13 13 16 -3
key+routine 13 15 16 -7
key+shock 2 6 13 -4
key+squeak 8 33 12 -4 13 -16 15 -2 16 -3
key+trapped 3 4 13 -3
key+we 3 3 8 -2 12 -3 13 20 14 -2 16 -8
lamp+lift 3 -6 8 13 10 5 13 -2 14 -2
lamp+not-move 3 14 8 -2 10 -11
lamp+not-work 8 17 9 -2 13 -3 16 -2
lamp+person 8 9
lamp+pipe 7 -5 8 22 9 -2 12 -2 13 -2 16 -3
lamp+room 2 2 8 12 12 -2 16 -2
lamp+shock 2 5 8 -4
lamp+smell 1 6 2 3 8 -6
lamp+smoke 1 7 8 -3
lamp+socket 2 6 8 2 12 -2
lamp+spark 2 19 8 -8 15 -2 16 -2
lamp+squeak 8 4
lamp+stuck 3 -12 8 4 10 13
lamp+touch 2 3 8 -3
lamp+tree 8 -10 12 22 16 -4
lamp+water 2 16 5 -6 7 -3 8 -3
lamp+way 1 -3 4 -2 7 -2 8 37 9 -3 10 -2 11 -2 12 -4 13 -2 14 -5 15 -2 16 -4
lamp+we 1 -6 8 18 9 -2 14 -2 16 -2
lamp+wire 2 2 8 -2
leak+little 8 -2 9 -2 11 5 12 9 14 -2 16 -2
leak+much 7 5
leak+person 0 5
leak+pipe 5 -2 7 28 8 -2 9 -3 11 -3 12 -3 13 -2 14 -2 16 -4
leak+room 5 27 7 -5 12 -7 14 -3 16 -2
leak+surface 12 6
leak+water 5 4 7 -3 11 9
leak+way 5 4
leak+wet 5 2
leave+lift 3 18 10 -7 16 -4
leave+socket 8 18 12 -2 16 -6
leave+wall 2 2
leave+we 3 18 10 -7 16 -4
leave+wire 2 3
lift+little 10 12 12 -3
lift+loose 3 -4 10 12 16 -2
lift+move 10 6
lift+much 10 6
lift+nobody 3 -14 10 26 16 -3
lift+noise 10 21 15 -12
lift+not-close 6 -5 10 19 12 -10
lift+not-hold 3 -3 8 -2 10 11 14 -2
lift+not-leave 3 6 10 -3
lift+not-move 3 9 7 -2 8 -3 10 14 12 -2 13 -2 14 -2 16 -4
lift+not-open 3 11 10 -5 16 -2
lift+not-work 3 -3 7 -2 8 -3 9 -3 10 30 11 -2 12 -2 13 -3 14 -2 16 -4
lift+open 3 -4 10 5
lift+past 3 9 10 5 12 -2 14 -2 16 -5
lift+person 3 18 7 -2 8 -2 10 3 12 -2 14 2 15 -5 16 -4
lift+piece 3 5
lift+ringing 3 3
lift+routine 2 -3 3 -4 8 -2 10 26 14 -2 16 -7
lift+shock 2 -4 10 5
lift+smell 3 -3 10 -13 14 27
lift+smoke 1 12 10 -5 14 -2
lift+squeak 3 -2 7 -2 8 -3 9 -2 10 30 11 -2 12 -6 13 -2 14 -2 15 -2 16 -3
lift+stuck 3 11
lift+tobacco 3 -12 14 13
lift+trapped 3 6 10 -4
lift+way 3 -3 10 15 14 -4 16 -2
lift+we 2 -2 3 33 7 -2 8 -3 9 -2 10 -4 12 -2 13 -2 14 -3 15 -2 16 -7
lift+work 10 9 12 -2 16 -3
little+lock 6 -2 7 -3 8 -4 9 -3 10 -2 11 -2 12 -4 13 36 14 -2 15 -2 16 -7
little+loose 7 -2 8 9 9 -2 12 9 13 -3 16 -3
little+past 5 -3 7 3
little+pipe 5 -2 7 5 9 3
little+room 9 5
little+socket 8 12 12 -2
little+squeak 5 -3 8 26 9 -2 11 -2 12 -9 13 3 15 -2 16 -5
little+wall 12 10 14 -2
little+we 1 2
little+wet 12 10 14 -2
lock+not-close 3 -5 6 15 12 -2 13 -3
lock+not-hold 6 20 8 -2 13 -3 14 -3 16 -3
lock+not-leave 3 5 6 5 7 -2 16 -2
lock+not-work 6 6 13 -2
lock+person 3 5 6 2
lock+room 6 7 16 -2
lock+squeak 8 -2 13 9 16 -2
lock+stuck 3 9 6 -3
lock+wall 6 2
lock+way 6 20 8 -2 13 -3 14 -3 16 -3
lock+we 6 3
loose+masonry 4 -3 12 15
loose+much 4 6 12 -2
loose+nobody 3 -2 10 7
loose+noise 2 -7 8 7
loose+open 4 8 12 -8
loose+person 2 3
loose+piece 4 2
loose+railing 4 11 12 -6
loose+room 4 -3 12 8
loose+smell 0 2 9 -2
loose+smoke 1 4 4 -4
loose+socket 2 -6 8 16 12 -2
loose+spark 2 -9 4 11
loose+squeak 4 2
loose+sulphur 0 2 9 -2
loose+surface 7 -2 8 -2 12 17 13 -2 16 -3
loose+tree 4 9 6 -3 12 -2
loose+wall 2 8 4 5 9 -2 12 -3 14 -2
loose+water 4 -3 5 7 7 -2
loose+way 2 -5 4 20 8 6 12 -3 13 -2 14 -5 16 -3
loose+we 2 3 3 11 4 18 7 -3 8 -5 9 -2 10 4 12 -5 13 -3 14 -5 15 -2 16 -7
loose+wire 2 3 4 -7 8 13
masonry+much 4 6 12 -3
masonry+not-work 11 6
masonry+open 4 6 6 5 12 -5 14 -4
masonry+paper 12 -4 16 15
masonry+person 4 2
masonry+piece 4 16 9 -2 12 -6
masonry+railing 4 2
masonry+room 4 -18 7 -2 8 -2 12 34 16 -3
masonry+routine 4 -2 12 -4 13 -2 16 18
masonry+socket 2 3
masonry+soon 4 28 7 -2 8 -2 9 -2 12 -6 13 -2 14 -2 16 -5
masonry+stuck 4 6 12 -3
masonry+wall 12 3
masonry+way 4 13 12 -3 14 -3
masonry+we 4 11 12 7 14 -2 16 -6
meter+paper 16 2
meter+person 16 5
meter+power 2 -4 5 -3 8 11
meter+room 0 4
meter+routine 0 4 16 3
meter+smell 0 6 14 -2
meter+spark 1 -4 2 8 16 -3
meter+sulphur 0 4 14 -3
meter+water 2 -10 7 19
meter+we 0 2 14 -2
monoxide+ringing 0 12 1 -3 13 -2
monoxide+room 0 7
monoxide+wall 0 2
monoxide+we 0 2
move+much 10 6
move+we 7 -2 8 -2 9 -2 12 -2 13 -2 14 -2 15 -2 16 19
move+wet 5 4
much+nobody 14 3
much+noise 5 -5 15 6
much+not-stop 4 -3 5 5
much+open 5 -5 12 16 14 -2 16 -2
much+person 1 5
much+piece 4 6 12 -3
much+pipe 4 -3 5 5
much+ringing 7 -3 8 -2 9 -2 12 -3 13 -3 14 -2 15 32 16 -9
much+room 4 4 5 11 7 -7 9 3 12 -3 14 -2 16 -2
much+smell 0 2 1 2 7 -2 8 -2 9 -2 12 -2 13 -2 14 20 15 -3 16 -6
much+smoke 1 14 2 -2 14 -5
much+squeak 12 -9 15 14
much+stuck 4 6 12 -3
much+tree 4 4 12 -2
much+wall 4 -3 5 5
much+water 5 10 9 -3
much+way 1 8 2 -2
much+we 4 5 12 -3
much+wet 5 11
much+wire 1 6 2 -3
nobody+not-move 10 3
nobody+not-open 5 5 14 -2
nobody+open 3 -5 10 7
nobody+person 5 5
nobody+piece 3 -5 10 6
nobody+ringing 1 -3 13 6
nobody+stuck 3 -13 10 15
nobody+tree 12 -2 14 12 16 -4
nobody+wall 5 2
nobody+water 5 2
nobody+way 14 5
nobody+we 5 2 10 7 16 -2
noise+not-close 6 -8 15 9
noise+open 5 -5 15 6
noise+person 3 -2 4 -3 7 -2 8 -2 9 -2 11 -2 12 -3 13 -2 14 -3 15 33 16 -6
noise+pipe 9 8 15 -2
noise+room 15 6
noise+smell 1 4
noise+socket 2 -7 8 7
noise+spark 1 5 2 -4 15 6
noise+way 6 6 15 -4
noise+we 4 -4 6 3 8 -2 9 -2 12 -2 14 -2 15 20 16 -5
noise+wire 2 -7 8 7
not-close+not-leave 3 3 6 3 12 -5
not-close+not-open 5 3
not-close+not-work 6 -2 10 -2 12 12
not-close+person 12 5
not-close+room 0 -2 3 -5 5 -2 6 9 8 -2 9 -2 10 -2 11 -2 12 17 14 -2 16 -2
not-close+wall 6 2
not-close+water 5 3
not-close+way 6 2 12 8 14 -2 15 -2
not-close+we 3 4
not-hold+way 6 20 8 -2 13 -3 14 -3 16 -3
not-hold+we 3 -3 8 -2 10 11 14 -2
not-leave+not-work 3 -16 16 23
not-leave+person 3 12 7 -2 16 -2
not-leave+room 3 11 6 2 16 -3
not-leave+stuck 3 5 6 -2
not-leave+we 3 7 12 -4
not-move+we 3 10 10 -6
not-open+not-work 3 20 6 -2 8 -2 9 -2 12 -4 13 -2 14 -2 16 -2
not-open+past 1 4
not-open+person 1 7 3 2 14 -4
not-open+piece 11 3
not-open+room 3 13 12 -3 13 -2
not-open+smell 1 2
not-open+smoke 1 8 14 -4
not-open+stuck 11 3
not-open+water 5 5
not-open+we 3 7 14 -2
not-stop+pipe 4 -3 5 20 7 -4 12 -2 16 -3
not-stop+wall 4 -5 5 7
not-stop+water 5 9 7 -8
not-work+person 9 4 16 -3
not-work+power 8 -4 11 8
not-work+room 3 14 8 -2 9 -2 11 5 12 -4 13 -2 16 -2
not-work+socket 2 -2 7 -3 8 32 9 -3 10 -2 11 -2 12 -3 13 -3 14 -2 15 -2 16 -5
not-work+way 8 2
not-work+we 3 3 8 7 9 4 10 3 14 -2 16 -6
open+person 1 -7 14 8
open+piece 3 -4 10 5
open+power 5 2
open+smoke 1 -7 14 8
open+stuck 3 -4 10 5
open+water 5 3 7 -2
open+way 1 2 4 4 14 -4
open+we 9 9 12 -5
open+work 12 11 14 -2 16 -2
paper+room 5 6 16 -4
paper+routine 16 12
paper+safety 16 5
paper+smell 0 3 16 -3
paper+smoke 1 -11 16 15
paper+water 7 -12 9 -2 12 -2 13 -2 16 27
past+person 3 17 10 -4 12 -2 14 -2 16 -4
past+pipe 5 -4 7 5
past+routine 3 -4 5 -2 10 13 12 8 16 -8
past+smell 1 4
past+squeak 5 -3 7 3
past+surface 5 -5 12 8
past+water 5 -5 12 8
past+way 10 3 12 -5 14 14 16 -4
person+piece 3 3
person+railing 4 2
person+ringing 1 13 3 2 13 -6 15 -2
person+room 1 5 3 5 6 -2 12 2 16 -3
person+routine 3 -3 10 8 13 6 14 -2 16 -5
person+safety 1 3
person+shock 2 7
person+smoke 1 -8 12 -2 14 20 16 -2
person+socket 2 2
person+spark 2 -7 15 15 16 -2
person+stuck 3 8
person+sulphur 12 -4 13 -2 14 20 15 -2 16 -5
person+surface 1 8 12 -2 14 -4
person+tobacco 3 -10 14 19 15 -2
person+trapped 3 10
person+wall 2 5 4 -5 12 -2 14 10 15 -2 16 -3
person+way 1 -13 3 -3 4 -2 5 -7 10 12 12 -2 14 13 15 9 16 -3
person+we 0 12 1 3 3 -2 4 -5 5 3 8 -2 9 2 15 2 16 -10
person+wire 2 4 4 -3
pest+we 8 -3 12 -2 14 15 16 -2
pest+wire 2 4
piece+room 3 3 4 6 12 -3
piece+socket 7 12 8 -4 16 -2
piece+stuck 3 5 4 2 7 2 8 -3 10 -2 12 3 16 2
piece+way 4 7 12 -2
piece+we 3 4 4 3 7 -5 10 -5 12 -3 16 9
piece+work 7 -6 16 11
pipe+room 5 2
pipe+smell 0 2 1 2
pipe+spark 2 -5 9 11
pipe+squeak 5 -3 7 3
pipe+sulphur 0 3 14 -2
pipe+wall 4 -5 5 7
pipe+water 5 14 7 -11
pipe+way 5 8 7 -7
power+room 2 -4 5 -5 7 -2 8 30 9 -2 12 -3 14 -2 16 -5
power+routine 7 -2 8 32 9 -2 12 -2 13 -2 16 -16
power+socket 8 3
power+water 5 2
power+way 8 5
power+wire 2 2
railing+shock 2 5
railing+surface 12 4
railing+wall 4 2
railing+way 4 5 12 -2
railing+we 4 3
ringing+room 1 11 13 -6
ringing+wall 0 2
ringing+we 0 3
room+routine 0 4 7 -2 8 -2 9 -2 12 -3 13 5 14 -2 16 9
room+safety 1 2
room+shock 2 2 8 -2
room+smell 0 5 8 -2 12 -2 14 11 16 -2
room+smoke 1 3 4 -2 14 12 16 -2
room+socket 2 2 7 -2 8 9 12 -2 16 -2
room+stuck 3 4 4 3 6 -2 7 -2 8 16 9 -2 13 -2 14 -2 16 -5
room+sulphur 0 3
room+surface 7 -2 8 -2 9 -2 12 21 13 -2 14 -2 16 -4
room+tobacco 1 -10 14 14
room+touch 2 3 8 -3
room+trapped 3 4
room+wall 4 -10 12 13
room+water 5 11 12 -2
room+way 1 2 4 -3 14 10
room+we 4 -2 7 3 8 -2 9 3 12 12 16 -4
room+work 7 -2 8 23 12 -6 16 -5
routine+safety 7 -2 8 -3 9 -2 10 -2 12 -4 13 -11 14 -2 16 34
routine+shock 2 -4 10 5
routine+smell 0 3
routine+water 7 24 16 -13
routine+way 10 7 16 -2
routine+we 2 -5 10 7
routine+wire 7 -2 8 29 9 -2 12 -2 13 -2 16 -13
safety+squeak 7 -2 8 -3 9 -2 11 -2 12 37 13 -9 14 -2 15 -4 16 -8
safety+way 12 7
safety+we 7 -2 8 -2 9 -2 12 -6 13 -11 14 -2 15 -2 16 37
shock+socket 2 3 8 -3
shock+touch 2 8 8 -3 11 -3
shock+water 2 7 7 -6
shock+we 2 -2 10 7 11 -2
shock+wire 2 2
smell+smoke 1 18 8 -3 14 -7 16 -2
smell+socket 1 -5 2 11 8 -4
smell+spark 1 2 2 9
smell+stuck 2 5
smell+sulphur 0 13 9 -3 14 -5
smell+wall 12 -4 14 22 16 -7
smell+way 0 2 1 2 4 -2 7 -3 8 -3 9 -2 12 -3 13 -2 14 22 15 -2 16 -4
smell+we 0 4 1 2 8 -3 9 -2 12 -2 13 -2 14 14 16 -4
smell+wire 2 2
smoke+socket 1 -9 2 14 8 -2
smoke+surface 1 8 12 -2 14 -4
smoke+tobacco 1 -22 14 31 16 -2
smoke+way 1 8 2 -2 4 -2 14 5 16 -2
smoke+we 1 5 14 -3
smoke+wire 1 4 2 -2
socket+spark 1 -2 2 11 8 -2 9 -2
socket+squeak 2 2 8 3
socket+stuck 7 9 8 4 12 -3 16 -2
socket+touch 2 3 8 -3
socket+wall 2 21 8 -10 12 -2 14 -2
socket+water 2 13 7 -6 8 -3
socket+way 2 2 8 4
socket+wet 2 6 8 -3
socket+wire 2 5 8 2
socket+work 8 13 11 -6
soon+tree 4 5
spark+stuck 2 10
spark+we 2 11 14 -2 16 -2
squeak+tree 4 2
squeak+way 12 7
stop+water 7 4
stop+we 16 6
stuck+we 3 16 4 2 7 -5 8 -2 10 -6 12 2 16 2
stuck+work 3 -2 7 -6 8 15 9 -2 11 7 12 -6 13 -2 14 -2 16 3
sulphur+wall 12 -4 13 -2 14 20 15 -2 16 -5
sulphur+we 0 4 14 -3
surface+tobacco 12 -4 14 13 16 -3
surface+wall 12 15 14 -3 16 -2
surface+water 5 -5 7 -2 11 6 12 5
surface+we 12 5 14 10 16 -4
tobacco+way 8 -2 14 16 15 -2 16 -2
tobacco+we 8 -2 12 -4 13 -2 14 22 15 -2 16 -4
trapped+we 3 15 13 -4 14 -3
tree+way 4 2
wall+water 5 5 7 -2
wall+way 2 3 4 4 12 -2
wall+we 2 3 4 -2 5 4
wall+wet 5 -2 7 -2 8 -2 12 25 13 -2 14 -5 16 -3
wall+wire 2 25 4 -4 8 -9 12 -2
water+way 7 14 15 -2
water+we 2 2 7 3 11 4
water+wet 5 8 9 -2 14 -2
water+wire 2 3
water+work 4 -3 7 4
way+we 1 2 2 4 3 -2 4 15 7 -2 8 -3 9 -2 10 -2 11 -2 12 -4 13 6 14 3 15 -4 16 -6
way+wire 1 3 2 -3 4 -4 6 -3 8 25 12 -2 13 -2 14 -4 16 -3
we+wet 5 4
we+wire 2 15 4 -5 6 -4 8 -2
we+work 7 -6 16 11
~<ab> 14 -5 16 8
~<abe 10 3
~<abg 4 -2 5 2 7 -2 12 3 13 13 16 -6
~<abo 4 -3 14 3 15 6 16 -3
~<abs 6 9 9 2 12 -6
~<aft 7 -2 12 2 16 10
~<aga 1 -2 2 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~<ala 1 4 7 -2 8 -4 9 -2 12 -3 13 8 14 -2 15 10 16 -6
~<all 1 -2 4 -2 5 -3 7 7 8 2 9 -3 10 -2 11 -2 12 -5 13 -3 15 6 16 12
~<am> 1 -3 7 -2 11 2 13 -2 15 6
~<an> 3 8 7 -2 9 -2 10 -7 12 4 15 2 16 -3
~<and 13 -2 14 -2 15 6 16 -2
~<ang 1 2
~<ans 10 -2 12 10 16 -5
~<any 3 -2 6 3 7 -2 8 -2 12 -5 13 -2 14 -2 16 18
~<are 1 3 5 -2 7 2 8 3 9 -2 10 -2 12 -3 13 -2 16 2
~<aro 4 -2 13 8 16 -2
~<at> 3 -2 4 -3 6 -5 8 10 10 -2 12 -10 13 -9 14 8 15 10 16 6
~<auc 1 -7 8 4 16 5
~<auf 3 3 4 -2 7 -2 9 -2 10 7 12 -2 13 -2 14 10 16 -5
~<aus 0 3 1 2 3 2 4 5 5 3 6 -2 7 -3 11 -2 12 -7 13 11 14 -6 15 -3 16 -3
~<awa 12 -2 16 13
~<bab 2 -3 9 2 15 6 16 -2
~<bac 3 9 7 5 8 -2 9 -3 12 -3 13 -3 14 -2 16 3
~<bad 6 -2 12 5
~<bal 1 -2 3 5 7 -2 9 -2 12 5 13 -2 14 8 16 -4
~<ban 2 -4 4 2 7 -2 8 -2 12 -4 13 -3 14 -2 15 13 16 9
~<bas 10 4 11 -2 15 7 16 -3
~<bat 4 -2 5 2 7 5 8 3 13 5 14 -2 15 -2 16 -4
~<bau 12 7 13 -2 15 7 16 -3
~<be> 7 5 8 -6 12 7 13 -2 14 -2 15 -2 16 6
~<bed 1 -2 6 -2 12 2 13 4 14 3 16 -2
~<bee 2 -2 3 7 10 -4 12 -3 13 16 14 -2 15 -3 16 -8
~<beh 12 4 14 7 16 -4
~<bei 0 7 1 -2 2 2 10 2 14 -2 16 -2
~<bek 16 8
~<bel 8 14 10 2 12 -3 13 -8 15 4 16 -2
~<bet 10 4
~<bik 7 -2 8 -2 9 -2 12 -3 13 26 14 -2 16 -8
~<bil 7 -2 16 3
~<bin 3 2 5 -3 14 2 16 4
~<bis 15 4
~<bit 0 4 3 -2 5 -2 8 9 9 5 10 -3 11 -2 13 2 15 -3
~<bla 1 12 7 -3 8 16 9 -2 12 2 13 -3 14 -4 15 -3 16 -9
~<ble 9 4 14 2 16 -2
~<bli 2 2 7 -2 8 4 12 2 13 5 16 -3
~<blo 1 -2 4 4 12 -3 13 7 16 -3
~<boi 0 2 1 -2 5 3 7 -3 9 13 13 -2 16 -4
~<bot 6 -9 12 -2 14 14
~<box 2 2
~<bra 1 -7 8 -2 9 8 12 4 13 6 14 -2 16 4
~<bre 1 14 7 -2 9 18 10 -2 11 -2 12 -3 13 -3 14 -5 15 -2 16 -8
~<bri 13 4 16 3
~<bro 3 4 5 3 6 -6 7 -3 10 -3 11 -2 12 6 13 -4 14 5 15 -2 16 6
~<bui 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~<bul 5 2 8 5
~<bur 5 4 9 -3 13 -2 14 -2 16 9
~<but 8 -3 10 4 11 2
~<by> 7 -2 8 -2 9 -2 13 -2 16 12
~<cab 2 -5 8 7
~<cal 5 2 7 -2 8 -2 9 -2 10 6 12 -2 13 -2 14 -2 16 10
~<cam 3 2 4 -2 7 -2 8 -2 9 2 10 -2 12 13 14 -3 15 -2
~<can 1 7 3 5 4 -2 5 3 6 2 7 -5 8 -4 9 -3 10 -3 11 -2 12 -7 13 6 14 -5 15 -2 16 10
~<car 7 -5 8 17 9 -3 10 -2 12 -6 13 12 14 -4 15 8 16 -13
~<cei 2 2 5 2 7 -3 12 5
~<cel 7 -2 13 2 14 5 16 -2
~<cha 13 2 16 5
~<che 16 2
~<chi 13 4
~<cle 12 -2 13 -2 14 2 16 5
~<clo 6 -5 11 2 15 4
~<co> 0 2
~<col 3 8 7 2 9 5 12 -2 13 -2 14 -2 16 -4
~<com 3 -2 7 -3 8 -2 10 3 11 -2 13 -2 15 -2 16 10
~<con 15 6
~<coo 11 4 14 8 15 -4 16 -2
~<cor 1 2 5 -2 12 -3 14 3 15 6 16 -2
~<cou 7 -2 8 -4 9 -2 12 7 14 -3 15 4 16 5
~<cov 8 4
~<cra 4 3 7 2 12 4 16 -2
~<cut 7 -2 8 7 9 -2 12 -3 13 -2 14 8
~<da> 4 -2 16 10
~<dac 4 7 12 -2 16 -2
~<dam 5 -5 16 8
~<dan 12 -5 13 -2 14 -2 15 -2 16 18
~<dar 8 5 16 2
~<das 4 7 5 6 7 -2 12 2 13 3 14 -3 15 -2 16 -5
~<day 1 -2 7 -2 8 4 9 -2 12 -4 13 -2 15 8 16 3
~<dea 8 2 13 3 16 -2
~<dec 4 8 14 2 16 -2
~<def 8 6 10 -2 12 -2 13 3
~<dem 1 3 3 -3 4 2 8 -3 10 2 12 3 14 -3 15 -2 16 2
~<den 1 -7 4 -2 12 2 16 6
~<der 4 3 7 -3 8 -2 9 3 10 3 13 -2 14 2 16 -5
~<det 13 5
~<die 1 -2 4 2 9 4 11 -2 12 7 14 3 16 -5
~<dir 7 -2 8 -2 9 -3 11 2 12 4 13 -2 14 -4 16 13
~<dis 7 -2 8 -2 9 -3 10 4 11 5 12 -4 13 22 14 -2 15 -2 16 -10
~<do> 5 2 12 -2 13 -2 16 9
~<doe 3 -3 7 2 9 -2 10 10 11 7 12 -2 13 3 14 -2 15 -2 16 -6
~<don 1 2 6 -5 15 5
~<doo 3 -2 6 4 7 -3 8 -3 9 -2 12 14 13 2 14 -2 15 4 16 -6
~<dow 2 19 3 -2 7 -3 8 -8 9 -2 10 5 11 -2 12 8 13 -3 14 -3 15 -2 16 -8
~<dra 2 2 11 2 14 4
~<dre 9 5
~<dri 4 -2 7 4 8 -4 9 6 11 -2 12 12 13 -5 14 -4 16 -2
~<dro 4 2 9 3 12 -2
~<dru 5 9 7 -5 15 2
~<dry 11 3
~<dum 5 2 14 3 16 -2
~<dur 1 2 4 6 8 3 12 -4 14 -2
~<dus 7 4 9 5 14 -4
~<ein 3 -3 4 -2 11 2 12 4 16 3
~<ele 7 -2 8 2 10 8 12 -2 13 -2 14 -2 16 4
~<ent 6 5 7 -2 8 -2 12 2 14 7 15 -2 16 -4
~<erd 0 8 10 3 16 -5
~<es> 1 4 2 2 7 -2 8 5 9 -3 10 -3 11 -2 12 -5 13 -3 14 -4 15 -2 16 16
~<etw 13 6 16 -2
~<eve 1 10 4 -3 7 -2 8 -3 9 -2 12 -3 13 -5 14 2 15 17 16 -6
~<exp 1 5 10 4 16 -3
~<fah 8 -2 10 9 12 -2 13 4 14 -2 16 -3
~<fal 4 -2 12 -2 14 7
~<fas 4 3
~<feh 11 3 12 9 13 2 16 -6
~<fel 8 4 11 4
~<fen 12 3
~<feu 13 11
~<few 9 4
~<fir 1 8 5 -2 7 -3 8 -3 9 -2 10 -2 11 -4 12 5 13 11 14 -3 16 -2
~<fix 12 -2 16 9
~<fla 3 -5 4 2 5 2 7 -2 8 4 9 3 10 4 13 -2 16 -3
~<fli 4 -13 8 3 10 4 12 14 16 -2
~<flo 2 -3 7 -2 8 3 10 3 12 2 15 2
~<flu 7 3 12 -2 13 3 16 -2
~<fob 13 3
~<for 3 8 5 -4 9 2 10 -6 12 -3 13 2 16 4
~<fou 4 3 5 4 12 -3 14 5
~<fre 9 6 11 7 12 -2 16 -3
~<fri 7 -3 11 6
~<fro 6 -2 7 -3 8 -2 13 2 15 7 16 -2
~<ful 2 2 5 -2 7 6 8 -2 9 -2 12 15 13 -2 14 -3 16 -5
~<fun 8 2 11 3
~<fur 8 -2 12 -4 14 7 16 7
~<fus 8 11 11 -6
~<gan 1 2 15 2
~<gar 4 6 5 -2 7 -2 8 4 9 -4 10 -2 12 2 13 -3 14 4 15 -2 16 5
~<gas 0 5 1 -2 7 -2 8 -2 12 -2 13 -3 14 -2 16 11
~<geb 7 12 12 -3 16 -3
~<gef 2 2 4 -3 11 3 12 2
~<geh 3 3 10 3 12 4 13 2 14 -2 16 -3
~<gek 4 7 12 -3 16 -2
~<gel 5 -4 12 11 14 4 16 -3
~<gep 5 4 7 -2 13 5 16 -2
~<ger 7 -3 8 -6 9 -2 10 -2 11 -2 12 -6 13 -3 14 19 15 17 16 -9
~<ges 3 -2 4 9 7 -3 8 -2 9 -3 10 2 12 10 13 2 14 -5 16 -6
~<get 2 -2 3 4 5 -2 7 -2 9 5 12 -6 13 -3 14 -3 16 11
~<gew 9 3 14 2
~<gla 6 3
~<glu 8 6 9 3 16 -2
~<go> 8 2 10 4
~<goe 8 -2 12 -2 13 2 15 15 16 -3
~<goi 1 3 8 -12 9 23 12 -2 13 -3 16 -3
~<gon 16 4
~<goo 12 -3 16 10
~<got 3 5 10 -4
~<gra 9 2 12 -3 14 12 16 -3
~<gri 1 2 10 6 12 -2 14 5 15 -4 16 -2
~<gro 3 5 4 3 10 -4 12 -2 15 4 16 -2
~<gut 0 6 4 3 7 -2 12 12 13 -2 14 -3 16 -7
~<hab 7 -2 8 -2 9 -2 12 -3 13 19 14 -2 15 -2
~<hal 2 -3 8 6 11 2
~<han 3 5 4 3 12 -3 13 4 16 -3
~<has 3 6 4 4 5 -2 7 4 9 -2 10 -2 12 -6 13 6 14 -2 15 -3
~<hat 4 9 10 -2 11 2 12 2 13 -2 16 -3
~<hau 4 -2 6 13 7 -2 8 -2 9 -2 12 6 13 -2 14 -4 15 -2 16 5
~<hav 4 -2 7 -2 12 -3 13 -2 16 12
~<hea 2 -2 3 5 5 -6 7 5 9 12 10 -5 11 2 12 2 13 -2 14 -2 15 -2 16 -4
~<hei 7 -2 8 -2 9 14 12 -2 16 -4
~<hel 1 -2 2 -2 3 -2 5 -3 6 2 7 2 12 -3 13 -2 14 -2 15 -2 16 17
~<her 8 -4 9 5 11 2 12 -2 13 -8 14 -2 15 -2 16 14
~<heu 1 2 4 5 8 -2 12 -3 13 -3 16 10
~<hig 4 5 7 -2 9 2 12 -4 16 4
~<hil 3 3
~<him 3 9 10 -6
~<hin 3 -6 6 12 10 5 12 -7 14 2
~<hob 11 3
~<hoc 5 18 7 -8
~<hof 4 4 8 2 12 -3 13 3 14 2 15 3 16 -6
~<hol 3 6 4 3 10 -2 12 -2
~<hom 4 -2 12 -2 16 12
~<hos 5 -7 7 10
~<hot 7 2 8 -2 9 11 11 2 12 -2 16 -4
~<hou 3 5 4 3 10 -4 15 2
~<hum 8 27 12 -6 13 -8 15 -2 16 -3
~<hun 7 -2 8 -2 9 -2 10 -3 12 -6 13 -2 14 23 15 3 16 -3
~<ich 3 5 6 3 7 -3 8 -4 9 -3 10 -3 11 -2 12 -8 13 -2 14 -4 15 2 16 23
~<im> 3 -2 8 4 14 4
~<imm 7 -2 8 3 12 -5 13 -2 16 13
~<in> 2 5 3 3 7 -2 9 -2 10 -3 11 -2 12 2 13 -3 14 2 16 -3
~<ins 1 -2 6 11 7 -2 8 6 12 -3 14 -2 16 -4
~<int 1 -3 2 -3 8 4 12 -2 13 3 14 5
~<is> 1 3 2 4 3 -2 7 -2 8 2 10 2 14 -5 15 -4 16 2
~<ist 3 -2 4 -5 6 -2 7 -3 8 9 10 2 11 -3 12 12 13 2 14 -4 15 -3 16 -3
~<it> 7 -4 8 -6 9 -5 10 -3 11 -2 12 -3 13 -3 14 4 15 -4 16 27
~<its 3 -2 4 -2 5 5 6 9 7 -2 9 4 12 -5 14 -2 16 -3
~<jed 6 16 12 -2 13 -2 16 -5
~<jem 3 2
~<kab 2 5
~<kam 4 2 13 5 16 -2
~<kan 6 8 12 -6 15 7 16 -2
~<kap 7 -2 13 -2 14 -2 16 12
~<kee 3 -4 8 -11 9 16 10 -2 11 -2 12 -5 13 14 15 -2
~<kei 7 7 8 -3 9 7 11 3 12 -4 13 -3 14 -2 15 3
~<kel 3 -2 7 -2 8 8 9 -2 13 2 14 7 15 -2 16 -6
~<key 12 -3 13 4 15 -2 16 7
~<kid 5 -4 15 7
~<kit 5 2 8 -2 9 -2 12 -2 13 -2 14 -2 16 15
~<kle 12 14 13 -2 14 -2 16 -3
~<kli 13 12 16 -3
~<klo 7 21 8 -2 12 -4 13 -2 15 -2 16 -3
~<kna 2 -2 12 6 15 2
~<kno 4 -2 7 6 9 4 11 3 12 -2 15 -3 16 -2
~<kom 1 2 4 3 6 8 7 -2 8 -3 9 -3 10 4 11 -2 12 -5 13 -4 14 -4 15 -2 16 5
~<kri 2 2
~<kuc 1 3
~<kuh 11 8
~<lam 1 -2 2 5 8 14 10 -6 16 -2
~<lan 8 4 10 3
~<las 5 -5 8 -2 9 4 13 -2 14 -2 16 12
~<lat 4 -2 7 -2 10 2 12 -6 15 12 16 2
~<lau 8 -2 11 2 12 -2 14 3 15 3 16 -4
~<lea 7 16 8 -3 12 -2 13 -3 15 -2 16 -6
~<lee 1 2 3 -2 10 4
~<lef 1 -2 12 -3 14 7 16 2
~<let 1 -8 12 11 16 5
~<leu 8 6
~<lic 6 -2 8 4
~<lie 8 -6 12 -2 14 19 16 -3
~<lif 3 4 7 -2 8 -5 9 -2 10 26 12 -4 13 -2 15 -3 16 -5
~<lig 7 -2 8 -7 9 15 10 6 11 4 12 4 13 -3 14 -3 15 -2 16 -5
~<lik 5 2 7 -2 8 -2 12 -3 13 -2 14 -2 16 14
~<lit 10 3 11 2
~<liv 10 2
~<loc 3 7 4 -7 6 3 7 -2 8 -2 9 -2 12 4 13 15 14 -2 15 -2 16 -7
~<loo 2 -5 4 2 8 3 12 -2 13 -2 14 -2 15 -2 16 9
~<los 8 2 12 2 13 4 16 -2
~<lou 6 -5 11 4 12 -2 15 12 16 -3
~<luf 1 2
~<mac 1 2 7 -2 11 9 15 -2
~<mai 5 4 6 4
~<mak 10 5 13 11 15 -6 16 -2
~<man 8 3
~<mar 9 -4 12 4 16 5
~<mat 7 -2 12 18 13 -3 16 -6
~<me> 4 11 7 -2 8 -2 12 -2 13 -2 14 -3 16 7
~<meh 4 5 5 2 12 -2 16 -2
~<mei 3 3 6 6 8 2 12 -7
~<met 2 -4 7 6
~<mic 7 -2 8 -3 9 -2 11 2 12 -3 13 21 14 -2 16 -7
~<min 3 3 5 2 10 -2 13 3
~<mir 4 -3 12 3
~<mit 15 2 16 6
~<mon 2 -2 8 -2 10 5 12 -2 13 -2 16 11
~<mor 3 -2 4 7 7 6 12 -3 14 -5 16 4
~<mos 12 19 13 -2 14 -3 16 -5
~<mov 3 4 16 5
~<mul 1 4
~<mus 4 2 7 2 8 -3 12 11 13 -3 14 -4 15 8 16 -10
~<my> 7 -2 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 18
~<nac 0 4 5 -2 8 -2 9 -2 13 -2 15 16 16 -8
~<neb 5 -2 15 7
~<nee 2 -3 7 2 8 -2 10 -2 11 -2 12 12 13 2 14 3 15 -3
~<nei 1 -7 13 -7 14 6 15 3 16 8
~<neu 7 -4 8 -4 9 -3 10 -2 11 -2 12 -6 13 2 14 -3 15 -3 16 32
~<new 5 -2 7 -3 8 -2 9 -3 10 -2 11 -2 12 10 13 4 14 -5 15 -3 16 13
~<nex 1 2 12 -2 13 -3 14 6 15 2
~<nic 1 -3 6 2 9 9 10 3 11 4 12 -4 13 -2 16 -3
~<nie 3 -2 16 10
~<nig 1 -2 7 5 8 12 9 -3 10 -2 11 -2 12 -9 13 -9 14 -3 15 18
~<no> 5 -4 7 7 8 3 9 13 10 -2 12 -4 13 -3 14 -3 15 -2 16 -2
~<nob 16 8
~<noc 7 -2 8 -3 12 5 13 -2 16 10
~<noi 4 -2 10 6 15 -2
~<not 10 5 12 -3 16 5
~<now 5 -2 16 10
~<nur 8 -2 12 7 15 4 16 -5
~<obe 4 2
~<of> 1 2 3 -2 5 -2 7 -4 8 -2 12 5 13 5 14 4 16 -2
~<off 5 4 6 5 7 -4 10 -2 12 -5 13 -2 14 -3 15 6 16 -2
~<ohn 6 15 11 2 12 -2 13 -2 16 -5
~<old 3 8 10 -6 14 7 16 -2
~<on> 1 6 3 4 5 -2 7 2 8 3 9 -2 11 -3 13 -4
~<one 11 2
~<onl 6 2 7 -10 8 3 9 14 12 -2 16 -2
~<ope 6 3 12 6 14 -4 15 -2 16 -2
~<our 4 -2 5 2 7 -2 8 2 9 -2 12 5 14 2 16 2
~<out 3 2 7 -2 8 -5 9 9 10 3 12 -6 13 17 14 -3 15 -3 16 -5
~<ove 1 3 5 2 7 -3 8 -2 9 -3 11 6 12 -3 14 3 16 -2
~<pai 12 7
~<pan 4 6 12 -3
~<par 3 -2 7 -6 8 17 9 -4 10 -2 11 -3 12 -3 13 20 14 -4 15 -3 16 -4
~<pat 14 4
~<pay 5 -5 7 -2 8 -2 12 -4 13 -2 14 -2 16 24
~<peo 14 3
~<per 16 5
~<pie 4 3 11 3 12 -2
~<pip 5 2 7 10 15 -3 16 -2
~<pla 4 3 5 2 7 -2 15 2
~<ple 5 -3 6 -3 8 -2 9 -2 10 -3 12 -3 16 17
~<plu 16 3
~<pow 2 24 7 -2 9 -2 12 -4 13 -2 14 -2 16 -6
~<pra 2 -2 12 -2 13 6 16 4
~<pre 7 4 9 2
~<pro 6 -3 7 -2 8 -2 9 -2 13 -2 14 -2 15 -2 16 19
~<put 4 2 12 2 16 5
~<qua 1 4 3 5 10 -4 14 -2
~<qui 10 3 12 5 16 -2
~<rad 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~<rai 7 -2 8 -2 9 -4 12 22 13 -2 14 -2 16 -5
~<rat 14 6
~<rau 1 5 3 2 7 -2 9 -2 10 -3 12 -2 13 7 14 -2 15 -2 16 2
~<rea 6 3 9 4 14 -2
~<rei 4 14 10 -2 12 -7
~<rep 2 -4 7 6 10 2 12 4 16 -4
~<ric 5 -7 7 9 10 2
~<rie 2 2 7 2
~<rin 13 -2 16 10
~<ris 5 4 7 -3 12 8 16 -2
~<roh 5 2 7 10 15 -2 16 -2
~<roo 8 -2 9 -3 12 6 13 -2 14 3 16 2
~<run 4 5 12 -2 14 -2 15 5 16 -2
~<saf 16 4
~<sch 1 -3 3 -2 6 4 7 -2 9 -4 12 10 16 2
~<see 1 3 7 -4 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 22
~<seh 1 3 10 3 14 -2
~<sei 1 2 4 4 10 2 12 -3 13 -2 14 2 16 -2
~<sho 2 7 3 -2 5 -8 7 10 8 -2 10 2 12 -3 13 -4 14 -4 15 4
~<shu 12 4 15 9 16 -5
~<sic 0 6 1 -2 4 8 7 2 9 2 12 -4 13 -2 14 -3 16 -7
~<sie 0 8 16 -4
~<sin 2 -2 7 7 9 -2 12 -3 16 7
~<sit 3 3 10 -3
~<sla 4 7 8 -2 13 -4 15 9 16 -4
~<sma 6 3 9 -3 12 6
~<sme 0 2 9 2 14 5 16 -3
~<smo 1 4 3 -3 8 -2 11 -2 12 -2 13 12 14 7 15 -3 16 -4
~<so> 6 -4 9 7 15 6 16 -3
~<soc 8 11
~<som 2 -8 3 -4 7 -3 8 -2 10 -2 11 -2 12 -6 13 8 14 6 15 -3 16 21
~<son 15 8 16 -2
~<spa 12 -2 14 -2 15 -2 16 11
~<spi 3 -7 10 10 11 2 14 3
~<spr 4 -3 5 -8 7 12 11 3 16 -2
~<spu 7 7 11 2 12 -2 16 -2
~<squ 12 10 13 -2 15 -2 16 -2
~<sta 1 3 4 5 8 5 9 -2 12 -2 13 -2 14 2 15 2 16 -5
~<ste 5 5 7 -3 8 2 12 2 13 -2
~<sti 1 -2 5 -2 8 -2 12 -3 14 7 16 6
~<sto 3 -2 7 -2 8 15 11 7 12 -6 14 -7 16 -7
~<str 6 2 7 -2 8 2 12 -2 13 4 14 5 16 -3
~<stu 8 -2 10 -2 13 -2 15 5
~<swi 2 2
~<tag 0 7 1 -3 8 4 14 2 16 -4
~<tak 7 5 8 -5 11 2 12 11 16 -4
~<tap 7 11 9 -2 12 2 16 -3
~<tes 8 -2 12 -2 13 5 16 7
~<tha 1 -2 8 -2 12 -3 13 -3 16 18
~<the 12 5 14 2 16 -4
~<thi 1 2 3 3 7 5 10 -2 12 -2 16 -2
~<thr 5 6 7 -3 14 5 16 -2
~<tie 5 12 7 -4
~<til 4 -6 12 14 16 -2
~<to> 8 -2 9 -2 13 -4 15 -3 16 13
~<tod 4 3
~<toi 5 2 7 10 12 -2 16 -2
~<too 8 2 9 4 12 -2
~<top 1 2 4 -4 12 3
~<tra 8 14 12 -2 13 -7
~<tre 4 3 7 -2 8 -4 12 7 14 4 16 -3
~<tro 1 2 8 -2 9 2 11 3
~<tur 3 3 4 -2 5 6 7 -3 11 -2 12 3 14 -2 16 -2
~<two 4 -2 12 2
~<ube 4 3 14 3 15 2
~<und 3 -2 4 9 5 2 8 -2 10 2 12 -5 16 -3
~<unl 7 -2 12 -3 13 22 16 -7
~<uns 3 5 10 -2 12 -2 14 2 15 2 16 -2
~<unt 2 -3 4 -2 8 2 12 -3 13 -2 14 -2 15 6 16 8
~<up> 4 4 5 4 7 -2 8 -2 11 7 12 -4 16 -2
~<ups 2 -3 5 2 15 9 16 -2
~<urg 16 8
~<us> 12 -2 13 -2 15 12
~<val 5 8 7 -2
~<ver 1 -3 7 2 8 5 9 -2 11 6 12 -3 13 4 14 4 15 -4 16 -2
~<vol 14 8 16 -2
~<vom 1 -7 4 6 8 9 12 -3 14 -2 16 3
~<von 4 4 12 -3 14 -2 15 4
~<vor 4 13 8 3 12 -8
~<wac 7 17 8 -2 9 -2 12 4 13 -3 15 -2 16 -5
~<wal 4 -2 12 7 14 8 16 -4
~<wan 4 9 7 -2 8 -2 14 -4 15 -2 16 5
~<war 6 -3 7 -3 8 -2 9 13 10 -2 11 3 12 5 13 -3 14 -3 15 -2 16 2
~<was 5 4 7 9 8 -4 11 4 12 -3 15 -2 16 -2
~<wat 4 -2 5 6 7 13 8 -3 9 9 12 -3 13 -3 14 -2 15 -2 16 -6
~<we> 3 3 4 -2 8 -2 9 5 10 -3 12 -4 14 -2 16 11
~<wee 14 -2 15 7 16 -2
~<weg 8 -2 9 -2 12 -2 13 -2 15 7 16 8
~<wen 2 3
~<wer 1 -7 2 -2 4 -2 7 2 10 -2 11 -2 12 9 14 -4 15 11 16 4
~<wet 5 -2 7 -2 8 -2 12 24 13 -2 16 -7
~<whe 7 3 8 10 9 -4 10 5 11 -5 13 6 14 -3 15 -3 16 -2
~<who 5 -7 7 4 9 -2 12 -2 16 18
~<wie 7 -2 8 -2 12 -7 13 -3 14 20 16 2
~<wil 2 -2 7 6 8 -2 10 3 12 -3 13 -2 16 8
~<win 4 6 12 4 16 -2
~<wir 3 2 4 -2 7 -3 8 4 9 -3 12 -4 13 -3 14 -3 15 2 16 9
~<wit 2 -2 3 -2 10 4
~<woh 0 6 1 3 3 2 5 -2 6 7 7 -2 9 12 12 -6 13 -3 14 -2 15 -2 16 -10
~<won 6 -2 9 2 11 3 12 11 14 -4 16 -3
~<wor 3 -6 4 -2 7 2 8 4 12 -4 14 -2 15 -2 16 16
~<yar 2 25 5 3 7 -2 8 -9 12 -3 14 -2 16 -5
~<yea 5 -6 12 3 16 6
~<you 1 -2 6 4 12 -3 13 -2 14 -2 16 11
~<zah 1 -11 16 11
~<zei 9 6 11 3 16 -2
~<zie 4 5 11 2 12 -3 14 2 16 -2
~<zu> 8 8 12 2 13 -2 14 -2 15 -2 16 2
~<zwe 3 6 8 2 12 -2 13 2 16 -2
~<але 2 -2 9 5 11 3 16 -3
~<бал 1 2 12 3 14 5 16 -2
~<бат 1 -3 9 10 13 4 15 -3
~<бач 5 -2 7 5
~<без 6 4 12 -2 16 2
~<бои 9 3
~<буд 7 -3 8 5 9 -2 12 -4 13 -3 14 -2 15 -2 16 17
~<бє> 5 8 7 -7 11 2
~<біл 6 -2 7 -2 8 7 10 -4 12 8 16 -3
~<ван 5 -6 7 8 10 7 12 4 14 -2 16 -4
~<вел 12 -2 13 16 16 -5
~<вес 5 -2 15 13 16 -4
~<веч 1 2
~<вже 5 3 7 -3 9 12 12 -4 13 -2 16 3
~<виб 3 4 8 15 11 -2 12 -2 16 -6
~<вии 3 4
~<вим 7 -2 8 9 10 8 12 -2 13 -2 16 -4
~<вип 2 5 4 11 8 -4 12 -3 16 -2
~<вис 4 2
~<вит 0 2 3 9 10 -4 11 6 16 -3
~<вми 8 5 9 2
~<вог 1 5 11 -3 12 -3 13 17 16 -8
~<вод 5 3 7 17 8 -3 9 2 12 -3 13 -2 14 -2 15 -2 16 -5
~<впа 4 2
~<все 3 -4 7 -2 10 3 12 -2 13 -2 16 14
~<вст 5 27 7 -2 8 -2 12 -8 13 2 14 -3 16 -7
~<вхо 4 2 8 3 13 2
~<вхі 12 8 16 -2
~<від 0 7 1 -2 4 -2 5 13 6 -2 7 -3 8 -3 9 -7 10 -3 12 3 13 -2 14 -2 15 -3 16 3
~<вік 1 3 12 6 14 -2 15 2 16 -2
~<газ 0 12 7 -2 8 -2 9 -5 12 -2 13 -2 16 9
~<гар 7 -2 9 15 12 -2 16 -3
~<гор 1 2 8 2 11 6 14 -2
~<грі 11 2
~<гуд 7 17 8 -2 9 -2 10 2 11 2 12 -3 13 -2 14 -2 16 -5
~<дат 1 -3 8 3 13 4
~<дах 4 5 5 9 7 -2 12 -5 14 -2 16 -2
~<две 6 5 7 -2 8 -3 9 -2 13 10 14 -3 15 3 16 -3
~<дво 1 -3 5 2 7 -3 9 -3 10 -2 11 -2 12 19 13 10 14 2 15 -3 16 -12
~<ден 1 -2 12 -2 15 11 16 -4
~<дер 12 3 14 2 16 -2
~<дим 1 3 11 -2 13 3 14 3 16 -2
~<дит 2 2
~<дов 10 3 12 -3 16 4
~<дом 13 7
~<доп 3 3 10 -2 16 7
~<дро 2 6 8 -3
~<дуж 10 2 12 -3 15 4
~<дяк 8 -2 9 -2 12 -5 13 -3 14 -2 15 -2 16 21
~<еле 2 3 5 -2 8 11 16 -6
~<зав 2 -2 4 14 7 -3 8 7 9 -2 12 -8 13 -3 14 -4 15 -2 16 9
~<заг 1 4 11 -3 13 6 16 -2
~<зак 5 3 7 2 12 4 16 -2
~<зал 2 3
~<зам 2 5 3 2 6 11 7 -2 8 2 9 -2 12 -8 13 6 14 -2 15 -2 16 -6
~<зап 2 -2 3 -2 7 2 8 6 9 3 10 3 12 -3 15 -2 16 -5
~<зас 3 8 7 7 12 -2 16 -4
~<зат 12 4
~<зах 3 3
~<зач 6 -6 10 2 12 7 16 6
~<заі 12 7 13 5 14 -2 16 -3
~<зве 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 24 16 -7
~<зла 10 2 11 3 12 7 14 -3 16 -4
~<змі 5 2 12 -8 13 23 14 -2 15 -2 16 -6
~<зі> 2 7 5 2 7 3 8 -3 12 -2
~<зір 4 4 5 6 6 2 7 -5 12 -2
~<иде 1 3
~<каб 2 18 3 20 7 -2 8 3 9 -2 10 -12 12 -4 13 -3 14 -4 15 -2 16 -7
~<кап 7 2
~<ква 0 10 6 9 7 -3 8 -2 9 -5 16 -3
~<клю 12 -2 13 13 16 -3
~<кол 3 -2 7 4 8 4 10 2 11 -3 12 -4 13 -3 14 -4 15 -2 16 14
~<кон 1 -7 2 -2 11 10 14 8 16 -3
~<кор 2 6 5 2 7 -3 8 9 14 -2 16 -4
~<кот 0 15 7 -2 8 -2 9 8 12 -2 13 -2 14 -2 16 -5
~<кра 5 6 7 3 16 -2
~<кри 3 4 7 -2 10 -2 13 -2 15 11 16 -3
~<кух 4 -2 7 2 12 2
~<кім 5 10 7 -2 12 -3
~<лам 8 23 9 -2 10 -5 12 -2 16 -4
~<лед 1 -7 9 3 11 7
~<леж 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~<ллє 5 2
~<ліф 3 19 7 -3 9 -3 10 18 11 -2 12 -5 13 -3 14 -3 15 -3 16 -8
~<ліч 2 2
~<маш 1 4 7 -4 11 6 12 -2 13 -2 15 5 16 -2
~<ми> 3 6 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 12
~<мии 5 4 7 -4
~<мож 3 5 4 12 7 -4 8 -2 9 -2 10 2 12 -6 13 -2 14 -4 16 3
~<між 3 7 6 -4 12 5 16 -2
~<на> 1 4 2 7 3 -3 7 -3 8 -5 9 -3 10 5 11 -2 12 10 13 4 14 4 15 -3 16 -13
~<над 4 6 9 2
~<нам 0 15 4 -2 9 -8 11 3
~<нап 8 21 9 -2 12 -3 13 -2 16 -8
~<нас 3 8 5 3 10 -4 16 -2
~<не> 0 -2 2 -2 4 -2 5 7 10 5 11 5 12 -6 14 -3 15 -3
~<нем 7 7 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~<ніч 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 19
~<опа 9 14 16 -3
~<пал 1 2
~<пар 7 -2 8 -2 9 -2 12 2 13 -3 16 15
~<пах 0 2
~<пер 2 14 3 -3 5 2 7 -6 8 2 9 -3 11 -2 12 3 13 -4 14 3 15 -2
~<пла 1 -21 5 3 16 21
~<пли 1 2 4 -2 8 -2 11 3 12 8 16 -3
~<пов 1 3 3 2 4 7 7 -3 9 -2 10 9 12 -3 13 2 14 -3 15 -2 16 -8
~<пог 0 14 5 -2 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~<пож 1 -7 7 -2 8 -2 10 -2 12 16 13 -2 14 -2 16 11
~<пок 9 4 12 -2 14 10 16 -2
~<пос 7 -2 9 -2 12 -3 13 -2 14 24 15 -2 16 -6
~<пот 16 3
~<поф 12 19 13 -2 15 -2 16 -5
~<пош 13 4
~<пра 7 -3 9 2 10 3 11 6 12 -2 16 -3
~<при 1 -16 6 -2 7 -2 8 -2 9 -2 10 5 12 -3 13 -2 14 6 16 24
~<про 2 -3 3 -2 5 6 8 6 9 -2 10 4 12 -6 13 10 14 -3 15 -2 16 -7
~<пят 3 7 10 3 16 -3
~<під 1 2 5 6 6 3 7 -5 9 -2 12 7 13 -3 14 3 16 -4
~<піс 7 -2 12 -2 13 -2 16 14
~<піш 1 6 10 2 11 -5
~<рак 5 4 7 5 16 -2
~<роз 2 5 4 -2 6 -2 7 -3 9 -2 12 -2 13 -2 14 15
~<сві 1 -3 8 13 10 3 14 -2 16 -3
~<сил 5 2
~<скл 4 10 6 -2 12 -3
~<скр 12 13 13 3 15 -4 16 -2
~<сме 10 -2 14 7
~<смі 1 3 12 -2 14 15 16 -4
~<соб 3 3 7 -2 8 -2 9 -2 10 -3 12 -2 13 -2 14 -2 15 12 16 4
~<спа 2 2 16 -2
~<сте 4 2 7 -2 8 -2 9 -2 12 17 13 -2 14 2 15 -2 16 -6
~<сто 5 -6 7 8 10 2
~<стр 2 5
~<сті 2 3 4 10 7 -3 8 -5 9 -3 10 -2 11 -2 12 8 13 -4 14 13 15 -3 16 -9
~<сус 1 4 14 -2 15 7 16 -3
~<схо 5 -6 7 6 8 -2 10 3 13 -2 14 12 15 -2 16 -4
~<тер 9 5 13 -2 16 8
~<теч 5 6 11 3
~<тиж 9 14 12 -2 16 -4
~<тре 8 7 12 9 13 -2 15 -2 16 -4
~<три 6 7
~<тро 4 2 12 2 13 5 16 -2
~<тру 5 5 7 13 8 -2 9 -2 12 -2 13 -2 14 -2 16 -5
~<трі 1 -2 4 2 7 18 8 -2 11 -2 12 2 13 -2 14 -2 16 -7
~<тяг 1 -3 11 6 14 3 16 -2
~<уні 7 9 16 -3
~<ход 3 -2 10 8 14 -2
~<хол 7 9 11 6 12 -2 16 -3
~<хто 3 6
~<шос 3 6 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 12
~<шум 9 8 15 -3
~<щит 2 2
~<щос 1 4 2 2 7 -2 8 -2 12 -3 13 -2 14 15 16 -5
~<іде 3 2 10 4
~<із> 3 9 10 -4 12 -2 14 7 16 -3
~<іск 11 3
~abel 2 3 8 12 16 -4
~aber 10 3
~abge 4 -2 5 2 7 -2 12 4 13 13 16 -6
~able 2 -5 8 7
~abov 4 -3 14 3 15 6 16 -2
~aby> 2 -3 9 2 15 6 16 -2
~ach> 4 12 6 2 8 -2 11 3 13 -2 14 -4 16 -6
~achb 0 6 14 2 15 4 16 -4
~ache 4 -2 12 3
~achi 1 2 7 -2 11 6
~acht 1 2 2 -2 3 -2 5 -2 7 -2 8 -2 9 -2 10 -3 12 -4 13 -2 15 24 16 -5
~ack> 1 10 3 5 7 2 8 12 9 -4 10 -2 11 -2 12 2 13 -5 14 -5 15 -4 16 -6
~acke 3 -6 7 16 8 -2 10 6 12 2 13 -3 14 -2 15 -2 16 -5
~ade> 13 -2 16 5
~aden 1 -7 12 2 16 8
~adia 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~adin 5 3
~afte 7 -2 12 2 16 10
~agai 1 -2 2 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~age> 4 4 5 4 7 -4 8 5 9 -4 12 -6 14 4 15 -2 16 2
~agen 3 5 4 3 6 3 8 -2 12 4 13 -2 16 -4
~ahle 8 3 16 4
~ahn> 5 2
~ahr> 1 -8 4 4 12 8 16 4
~ahrs 3 2 10 10 16 -2
~ain> 2 -2 4 -2 6 2 8 -3 9 -2 12 14 13 -4 14 -5 15 -3 16 6
~ains 7 -6 9 -3 12 5 14 7
~aint 12 6
~air> 4 10 8 2 14 -2 16 -2
~airs 1 10 2 -2 5 2 7 -2 9 -2 12 -3 14 -2 15 5 16 -4
~airw 1 -7 14 8
~akes 4 -2 7 3 8 -5 9 -2 10 11 12 6 13 -2 14 -2 15 7 16 -9
~akin 7 2 9 5 12 -2
~aks> 9 -3 11 4 12 12 13 -2 15 -2 16 -2
~alar 1 4 7 -2 8 -4 9 -2 12 -3 13 8 14 -2 15 10 16 -6
~alco 3 7 9 -2 12 -3 13 -2 14 10 16 -3
~alko 4 -2 12 10 16 -2
~all> 1 -2 2 -3 4 -2 8 5 9 -4 10 -2 11 -2 14 4 15 3 16 6
~alle 2 -2 4 -4 5 -4 6 -2 7 5 10 4 12 3 13 -2 16 4
~allt 14 3
~allw 5 2 14 2
~almt 1 4 14 -2
~alt> 8 -2 9 16 10 2 16 -9
~alte 2 2 7 -2 8 9
~alve 5 8 7 -2
~ame> 4 -2 7 -2 8 -2 9 2 10 -2 12 13 14 -3 15 -2
~amme 11 4 15 7 16 -3
~amp> 2 4 8 7 16 -2
~ampe 1 -2 2 3 8 9 10 -6 15 2
~ance 6 -7 7 -2 8 -2 12 11 13 -2 14 8
~and> 4 3 8 -2 9 -2 12 2 14 -3 15 4
~ande 12 8 16 -2
~andi 8 4
~andl 3 4
~anel 4 6 12 -3
~ang> 2 -4 4 3 6 -2 7 -2 12 -2 13 5 15 11 16 -4
~ange 3 4 4 -2 12 -2 13 7 14 -2
~angi 2 2
~angs 2 -4 8 4 10 2 12 -3 15 10 16 -5
~angt 4 6 10 2 12 -3
~ank> 7 -2 8 -2 11 7 12 -3 13 -2 16 9
~anke 12 -5 13 -2 14 -2 15 -2 16 18
~anks 1 -2 7 2 13 -2 16 9
~ann> 6 6 8 -2 12 -7 13 2 15 5
~annt 8 4
~ant> 1 9 3 2 4 -2 5 5 7 -4 8 -4 9 -3 11 -2 12 -5 13 9 14 -5 15 2
~any> 3 -2 6 2 8 -2 9 -2 12 -4 13 -2 14 -2 16 19
~anz> 1 2
~anze 3 -6 5 -2 10 7 15 2
~appe 8 -3 9 -4 10 -2 12 -4 13 21 14 -2 15 -3 16 2
~aput 7 -2 13 -2 14 -2 16 12
~arag 4 5 5 7 7 -4 8 5 9 -4 13 -2 14 4 15 -2 16 -4
~ard> 2 20 5 3 7 -3 8 -8 9 -2 12 2 13 -2 14 -4 15 2 16 -4
~arde 8 -2 13 -2 14 -2 16 11
~ards 12 5
~are> 1 3 5 -2 7 2 8 3 9 -2 10 -2 12 -4
~aret 14 3
~arin 0 7 7 -2 8 -2 9 -2 12 -3 13 23 14 -2 15 -2 16 -13
~ark> 5 2 7 -5 8 25 9 -5 11 -2 13 4 14 -2 15 -3 16 -9
~arke 5 -2 8 -2 12 4 13 -2 14 -2 16 10
~arm> 1 3 7 -8 8 -4 9 5 11 2 12 -3 13 6 14 -2 15 13 16 -7
~arn> 15 5
~arou 4 -2 13 8 16 -2
~art> 11 2 15 7 16 -2
~arte 3 5 9 3 10 -4
~asch 11 8 12 -2 15 -2 16 -2
~ase> 5 -3 6 -3 7 2 8 -2 9 -2 10 -3 12 -3 14 -2 16 16
~asem 10 5
~ashe 1 -3 6 3 9 2 11 11 12 -2 16 -3
~ashi 1 2 7 -2 11 3
~ass> 6 3 12 -2 14 8 16 -2
~assa 4 2
~asse 5 5 7 11 8 -2 9 6 12 -2 13 -3 14 -3 16 -7
~asst 9 6
~ast> 4 2 5 -6 9 -2 13 7 14 -2 15 -4 16 13
~aste 4 2 7 13 8 -2 9 -2 12 -2 13 3 14 -2 16 -5
~asza 16 4
~atch 12 2
~ate> 4 -2 12 -8 13 13 15 11 16 -6
~ater 4 -2 5 6 7 12 8 -3 9 8 12 -3 13 -2 14 -2 15 -2 16 -5
~ath> 7 7 8 -2 12 -2 14 3 16 -3
~athr 4 -2 8 5 12 4 16 -2
~atin 2 -2 9 18 12 -3 16 -4
~ator 5 2 7 -2 8 -2 9 12 10 7 12 -3 13 -2 14 -4 16 -4
~ats> 9 8 14 2 16 -4
~atte 4 5 7 14 8 -3 9 -2 12 -6 13 4 15 -2 16 -5
~atz> 16 5
~aub> 8 -2 12 -2 14 2 16 12
~auch 1 3 9 4 12 -3 13 7 15 -2 16 -2
~auf> 3 4 4 -2 7 -2 8 -2 9 -2 13 -2 14 15 16 -5
~aufe 10 2 12 -3 13 13 16 -6
~auft 7 2 14 2
~aufz 10 11 12 -2 14 2 16 -4
~augh 1 5 16 -3
~aum> 1 4 8 6 10 -7 12 7 14 -3 16 -2
~aund 2 2 8 -2 11 5
~aus> 0 3 1 3 3 4 4 4 5 2 6 5 7 -2 9 -2 10 -3 11 -2 12 -6 14 -2 15 -2 16 -3
~ausc 5 -2 7 9 8 2 12 -2 13 3 16 -3
~ause 14 -6 16 8
~ausg 6 -2 7 -2 12 -3 13 20 14 -2 16 -7
~aust 4 -2 6 4 7 -2 8 -2 12 9 15 -2 16 3
~ave> 4 4 7 -2 8 -3 12 -4 13 -2 14 -2 16 9
~away 12 -2 16 13
~ays> 5 -10 7 6 8 5 12 -3 15 3 16 5
~baby 2 -3 9 2 15 6 16 -2
~back 3 9 7 5 8 -2 9 -3 12 -3 13 -3 14 -2 16 3
~bad> 12 3 14 2
~balc 3 7 9 -2 12 -3 13 -2 14 10 16 -3
~balk 4 -2 12 10 16 -2
~bang 2 -4 9 2 12 -2 15 16 16 -6
~barn 15 5
~base 10 4
~bath 4 -2 5 2 7 6 8 3 12 3 16 -4
~batt 7 18 8 -2 9 -2 12 -6 13 6 14 -2 15 -2 16 -4
~baum 12 8 16 -2
~bedr 1 -2 6 -2 12 2 13 4 14 3 16 -2
~been 2 -2 3 7 10 -5 12 -3 13 17 14 -2 15 -3 16 -8
~behi 10 2 12 3 14 6 16 -5
~bei> 0 7 1 -3 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 17
~beim 2 2 10 3
~beko 16 8
~bel> 2 3 4 -2 7 -3 8 9 9 -2 12 -5 13 -3 14 -2 15 18 16 -8
~bell 8 13 12 -3 13 -2 15 4 16 -4
~ben> 12 -2 14 3
~ber> 4 3 5 -2 7 -2 8 2 15 2
~besc 1 -3 16 5
~bgef 4 -2 12 7
~bike 7 -2 8 -2 9 -2 12 -3 13 26 14 -2 16 -8
~bill 7 -2 16 3
~bin> 3 3 14 -5 16 7
~bins 5 -4 14 8 16 -2
~bis> 15 4
~bit> 5 -2 8 9 9 -4 11 -2 14 -2 15 -2 16 10
~bitt 0 5 3 -2 9 9 10 -3 11 -2 12 -3 13 2 15 -2
~blac 1 13 7 -3 8 17 9 -2 13 -3 14 -4 15 -3 16 -9
~ble> 2 -5 8 6 15 -2 16 9
~blei 8 2 14 3
~blin 7 -2 8 5 12 2 13 5 14 -2 16 -2
~bloc 7 2 13 7 16 -3
~boar 12 5
~body 7 -2 8 -2 12 -3 13 -2 15 -2 16 14
~boil 0 2 1 -2 5 3 7 -3 9 13 13 -2 16 -4
~bour 1 -7 13 -8 14 6 15 3 16 8
~bove 4 -3 14 3 15 6 16 -2
~box> 2 2 12 4
~bran 1 -3 8 2 12 5 13 4 14 -2 16 3
~brau 1 -4 9 8 12 -2 13 2 16 2
~bren 1 4 7 -2 8 2 9 21 11 -2 12 -3 13 -2 14 -3 15 -2 16 -7
~brie 13 6
~broc 4 3 6 2 7 10 8 -2 12 -4 14 -2 16 -3
~brok 3 4 5 4 6 -6 7 -3 10 -3 11 -2 12 6 13 -4 14 5 15 -2 16 6
~buil 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~bulb 8 5
~burn 8 2
~burs 5 6 9 -2
~but> 1 2 11 2
~butt 8 -4 10 6
~cabl 2 -5 8 7
~call 5 2 7 -2 8 -2 9 -2 10 6 12 -2 13 -2 14 -2 16 10
~came 3 2 4 -2 7 -2 8 -2 9 2 10 -2 12 13 14 -3 15 -2
~can> 3 4 6 3 7 -3 8 -3 9 -2 10 -5 12 -4 13 -2 14 -3 16 19
~cant 1 9 3 2 4 -2 5 6 7 -4 8 -3 9 -2 12 -5 13 10 14 -4 16 -2
~car> 5 2 7 -5 8 19 9 -3 10 -2 11 -2 12 -6 13 13 14 -4 15 8 16 -15
~ced> 11 7 12 4 16 -5
~ceil 2 2 5 2 7 -3 12 5
~cell 7 -2 13 2 14 5 16 -2
~chal 2 2 8 11 16 -4
~chan 13 6 16 3
~chba 0 6 7 14 8 -2 9 -2 12 -5 13 -2 15 3 16 -7
~che> 1 -2 5 8 7 -4 12 -2 13 2 15 3
~chei 1 -3 6 3 16 5
~chen 3 2 7 5 8 -3 9 -2 10 -2 11 -2 12 3 13 -2 14 -2 15 -2 16 6
~cher 8 3 12 -3 13 11 14 -2 16 -4
~chil 13 6 16 -2
~chim 12 2
~chin 7 -2 11 11 12 -2 15 -2 16 -2
~chla 2 3 6 3 7 -2 11 -2 15 5 16 -2
~chle 11 4
~chli 6 4 8 -2 9 -2 11 2 12 -3 13 -2 15 -2 16 11
~chlo 6 2 12 -3 13 8 16 -2
~chlu 2 2 6 13 7 -2 8 -2 12 -3 13 8 14 -2 16 -6
~chma 8 3 11 5 15 -2
~chme 1 2 13 10 16 -3
~chmo 2 2
~chne 8 -2 9 -2 10 2 12 -2 14 8 16 4
~chon 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 16 12
~chos 0 8 10 3 16 -5
~chra 11 8 12 3 16 -2
~cht> 1 -2 7 2 9 7 10 2 11 3 12 -2 13 -2 16 -4
~chte 7 -2 12 -2 13 -2 16 16
~chti 10 2
~chts 7 -2 12 -4 13 -2 14 -2 15 24 16 -5
~chwa 8 -3 9 -2 12 25 13 -3 14 -2 16 -10
~chwe 12 6
~chwi 0 2
~ckdo 8 7 16 -2
~cke> 4 6 14 2 16 -2
~cked 3 9 7 2 8 -2 9 -3 12 -4 13 18 14 -2 15 -2 16 -12
~ckel 4 -2 7 26 8 -3 9 -2 13 -3 14 -2 15 -2 16 -7
~cken 2 2 4 5 5 5 7 -2 12 -3 16 -2
~cker 3 -6 4 -9 9 2 10 12 12 9 14 -2 16 -2
~cket 8 9 9 2 12 -2 16 -2
~ckne 1 2 11 3
~cks> 16 4
~ckt> 3 -2 7 -2 8 -2 10 3 12 -4 13 -2 15 18 16 -5
~clea 12 -2 13 -2 14 2 16 5
~clos 6 -5 11 2 15 4
~cold 3 8 7 2 9 5 12 -2 13 -2 14 -2 16 -5
~come 1 -2 3 -2 7 -3 8 -2 9 2 10 5 12 -3 13 -2 15 -2 16 8
~comi 1 4 5 2 11 -2 12 2
~cond 8 2
~cony 3 7 9 -2 12 -3 13 -2 14 10 16 -3
~cook 11 4 14 8 15 -4 16 -2
~corr 1 2 5 -2 12 -3 14 3 15 6 16 -2
~coul 8 -4 9 -2 12 8 14 -2 15 -2 16 7
~cove 8 4
~crac 4 3 7 2 12 4 14 -2 16 -2
~crea 12 5
~ctio 8 11 10 3 16 -7
~ctor 13 5
~ctri 8 4 12 -2 14 -2 16 8
~dach 4 18 12 -7 14 -3 16 -2
~dank 12 -5 13 -2 14 -2 15 -2 16 18
~das> 4 8 5 6 7 -2 11 -2 12 3 13 4 14 -3 15 -2 16 -5
~day> 1 -2 2 -2 7 -4 9 -3 11 -2 12 -7 13 -4 15 4 16 24
~days 6 2 15 2
~ddle 2 2 8 -2 9 -4 12 -2 14 11
~dead 8 2 13 3
~deck 4 8 7 7 8 6 9 -2 12 -4 13 -2 15 -2 16 -6
~ded> 5 3 16 -2
~defe 8 6 10 -2 12 -2 13 3
~dem> 1 3 3 -3 4 2 8 -2 10 2 12 3 14 -3 15 -2 16 2
~den> 1 -4 4 -2 8 -2 10 -2 11 -2 12 10 14 -3 15 8 16 2
~der> 4 4 6 2 7 -3 8 -3 9 2 10 3 16 -5
~dert 10 3 11 4 16 -2
~derz 12 2
~det> 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~dete 13 5
~dge> 7 -2 11 6
~dges 0 8 10 3 16 -5
~diat 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~dich 7 4
~die> 1 -2 4 2 9 4 11 -2 12 7 16 -4
~ding 4 3 5 -2 6 2 7 3 8 2 9 2 10 3 12 -4 13 -2 14 -2 15 -4
~dirt 9 -2 11 3 12 7 14 -3
~dish 11 7
~dle> 2 2 3 3 8 -2 9 -4 14 10
~dlic 15 5
~does 3 -3 7 2 9 -2 10 10 11 7 12 -2 13 3 14 -2 15 -2 16 -6
~dont 1 2 6 -5 15 5
~door 3 -2 6 4 7 -3 8 -3 9 -2 12 14 13 2 14 -2 15 4 16 -6
~dor> 1 2 5 -2 12 -3 14 3 15 6 16 -2
~dose 8 7
~dow> 4 3 12 7 16 -2
~down 2 19 3 -2 7 -3 8 -8 9 -2 10 5 11 -2 12 8 13 -3 14 -3 15 -2 16 -8
~drai 11 2 14 4
~dreh 9 4 13 4 16 -3
~dril 15 4 16 3
~drin 7 -2 8 -2 9 12 12 -2 13 -2 14 -2
~drip 5 2 7 10 16 -3
~droo 1 -2 6 -2 12 2 13 4 14 3 16 -2
~drop 9 4 12 -2
~druc 5 8 7 -3
~dry> 2 2 8 -2 11 5
~drye 11 3
~dump 5 2 14 3 16 -2
~durc 1 2 4 6 8 3 12 -4 14 -2
~dusc 7 4
~ead> 2 2 5 -8 7 8 13 3
~eak> 7 22 8 -2 9 -2 11 -2 13 -2 14 -2 15 -2 16 -7
~eaki 7 2 9 5 12 -2
~eaks 9 -3 11 4 12 12 13 -2 15 -2 16 -2
~ear> 3 6 9 6 10 -5 12 2 13 -2 16 -2
~ease 5 -3 6 -3 8 -2 9 -2 10 -3 12 -3 16 17
~eati 2 -2 9 18 12 -3 16 -4
~eave 14 4
~eben 5 -2 14 3 15 6
~ebod 13 -2 14 2 15 -2 16 9
~ebro 4 3 6 2 7 11 8 -2 12 -4 14 -2 16 -3
~echt 0 2 2 2 7 3
~eck> 12 2 16 2
~eckd 8 7 16 -2
~ecke 2 2 4 8 7 7 8 -2 12 -4 16 -4
~eckt 10 4 14 2
~ecti 8 12 10 3 16 -7
~ecto 13 5
~ectr 8 4 12 -2 14 -2 16 8
~eder 6 13 7 -2 8 -2 12 -4 13 -3 14 -2 16 3
~edro 1 -2 6 -2 12 2 13 4 14 3 16 -2
~eds> 2 -4 7 3 8 -2 9 -2 12 16 13 2 14 4 15 -2 16 -7
~eed> 9 4 12 -3 16 7
~eeds 2 -4 7 3 8 -2 9 -2 12 16 13 2 14 4 15 -2 16 -7
~een> 2 -2 3 7 10 -4 12 -3 13 16 14 -2 15 -3 16 -8
~eep> 7 -3 8 -2 9 -4 12 -5 13 19 14 -2 16 2
~eeps 3 -4 8 -11 9 23 12 -2 13 -2 14 3 16 -3
~eer> 3 -2 10 4 13 2
~eet> 6 3 12 -2
~efal 4 -5 6 -2 8 2 9 2 12 8
~efek 8 6 10 -2 12 -2 13 3
~efga 5 12 7 -4
~efka 13 6
~eft> 1 -2 12 -3 14 7 16 2
~egel 3 -7 4 5 10 10 12 -2 16 -2
~egen 8 -2 12 -2 13 3 14 2 15 6 16 -4
~egt> 12 -2 13 -2 14 16 16 -4
~ehen 0 2 8 2 9 4 16 -2
~ehin 10 2 12 3 14 6 16 -5
~ehr> 5 2 10 3
~eht> 1 2 3 2 5 5 7 -3 8 -2 9 -2 13 3 16 -4
~eibt 8 2 14 3
~eigh 1 -7 13 -8 14 6 15 3 16 8
~eigt 9 6 11 3 16 -2
~eili 2 2 5 2 7 -3 12 5
~eim> 2 2 10 3
~ein> 1 2 3 -4 4 3 7 4 8 -2 9 4 10 2 12 -3 15 -2 16 2
~eine 1 -2 4 -8 6 3 9 -2 11 4 12 5 14 -2 16 3
~einf 16 5
~eing 4 3 6 2 8 2 12 -2
~eini 1 -4 10 -2 14 3 16 5
~eins 2 4 4 4 8 -2
~eiss 4 14 11 2 12 -7 14 -2 16 -2
~eit> 1 2 10 2 12 -2 13 -2 14 3
~eite 7 -2 12 -3 16 13
~eizk 9 5
~eizu 9 13 16 -3
~ekom 4 6 12 -3 16 5
~ekt> 8 6 10 -2 12 -2 13 3
~elan 12 9 16 -2
~elde 1 2 13 9 16 -3
~elec 8 4 12 -2 14 -2 16 8
~elev 10 10 16 -3
~ell> 1 -4 8 9 9 -2 12 -3 13 -2 14 4 15 -2
~ella 7 -2 13 2 14 5 16 -2
~elle 3 -2 4 -2 7 -2 8 6 12 8 14 4 15 -2 16 -7
~ello 1 -2 2 -2 3 -2 6 2 7 -2 9 -2 12 -3 13 -2 14 -2 16 15
~ells 9 3 11 2 14 7 16 -4
~elp> 1 -2 5 -4 7 4 16 5
~els> 1 -2 4 4 7 -2 8 -2 9 -2 12 -5 13 24 14 -2 16 -9
~elt> 7 12 8 -2 9 -2 12 2 13 -3 14 -2 15 3 16 -6
~eman 3 7 10 -4 14 -2 16 6
~emen 4 3 10 4 12 -2
~emmt 12 14 13 -2 14 -2 16 -3
~end> 7 -2 8 -2 9 11 12 -3 13 -2 14 -3 15 5
~enev 0 2 1 -2 13 11 15 -3 16 -2
~enha 14 5
~enin 4 -3 15 2
~enla 15 10 16 -2
~ennt 1 4 8 4 14 -2
~enst 4 4
~ent> 3 -2 4 2 9 -2 10 3 12 -3 14 -2 16 6
~enti 5 10 7 -4
~entl 3 8 9 4 10 -6 16 -2
~entr 6 5 8 -2 12 2 14 7 15 -2 16 -4
~eone 3 -5 7 -2 12 -4 13 15 14 4
~eopl 14 3
~epla 2 -4 5 2 7 5 12 4 16 -3
~eppe 4 3 7 -2 12 -2 14 4 16 -2
~eps> 3 -4 8 -11 9 23 12 -2 13 -2 14 3 16 -3
~ept> 11 3
~eral 4 3 5 3 7 -2
~erbo 12 4
~erd> 1 -3 11 6
~erde 2 -2 5 -2 7 3 10 -2 11 -2 12 10 14 -4 15 13 16 -11
~erdg 0 8 10 3 16 -5
~erdr 7 2 13 4 14 2 16 -2
~ere> 1 3 4 4 5 -2 8 -5 12 -5 13 -3 14 2 15 -3 16 12
~eres 9 -6 12 3 14 8
~erfl 14 4
~erin 15 7 16 -2
~erly 6 -3 12 3
~erme 9 8 16 -3
~ern> 0 7 5 2 7 -2 16 2
~ers> 8 -3 10 3 12 -2 13 6 14 -2 15 5 16 -3
~ersc 13 2
~ert> 1 3 3 -6 9 2 10 7 11 2 14 -2 16 -3
~ertu 6 -4 12 6
~eruc 7 -2 12 -4 13 -2 14 -2 15 21 16 -5
~erun 1 -3 2 2 8 5
~erwa 12 2
~ery> 7 -3 8 -3 9 -3 11 4 12 -3 13 -3 14 3 15 15 16 -5
~eryw 14 9 16 -2
~erzi 12 2
~esch 0 6 1 -3 4 -2 6 2 11 2 12 5 14 -2 15 -2 16 -2
~ese> 4 -14 9 -2 12 11 13 -2 14 20 16 -5
~esnt 3 -2 7 2 9 -3 10 8 11 7 12 -2 13 3 14 -2 15 -2 16 -5
~ess> 13 3 14 4 16 -3
~esse 6 9 12 -6
~esst 6 -3 11 2 12 2 15 -2 16 7
~essu 7 4 9 2
~est> 8 -2 12 -3 13 4 14 4 16 4
~etec 13 5
~eter 2 -3 5 9 7 2
~ethi 2 -12 7 -2 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 27
~ets> 7 -10 8 3 9 13 11 2 16 -2
~ette 3 -6 7 3 10 6 12 2 14 2 16 -2
~etti 9 -2 12 -2 13 -2 14 -2 15 -2 16 14
~etwa 13 6 16 -2
~etzt 1 -8 2 2 4 -3 12 11 16 4
~euch 1 -3 7 -2 8 10
~euer 12 -3 13 11
~eute 4 5 12 -3 13 -2 16 9
~evat 10 10 16 -3
~even 4 -3 15 2
~ever 1 7 7 -4 8 -3 9 -3 10 -2 11 -2 13 3 15 13 16 -8
~ext> 1 2 12 -2 13 -3 14 6 15 2
~fahr 4 3 8 -2 10 11 12 -3 13 3 14 -2 16 -3
~fall 4 -5 8 4 12 4 14 5
~fass 4 2
~fast 4 2
~fehl 11 3 12 9 13 2 16 -6
~fekt 8 6 10 -2 12 -2 13 3
~fell 8 4 11 4
~fen> 4 3 7 3 8 -2 9 -2 12 -4 13 8 14 -2 15 3 16 -7
~fens 12 2
~feue 12 -3 13 11
~few> 9 4
~ffen 2 2 4 2
~ffne 13 5
~fgar 5 12 7 -4
~fire 1 9 5 -2 7 -3 8 -3 9 -2 10 -2 11 -4 12 5 13 11 14 -3 16 -2
~fkas 13 6
~flam 11 3 16 -2
~flat 5 3 7 -2 8 6 9 4 12 -2
~flie 4 -14 8 5 12 16 16 -2
~floo 2 -3 7 -2 8 3 10 3 12 2 15 2
~flow 5 -2 14 5
~flur 13 4
~flus 7 13 14 -2 16 -2
~fob> 13 3
~for> 3 8 5 -4 9 2 10 -6 12 -3 13 2 16 4
~frid 7 -3 11 6
~from 4 -2 5 2 7 -3 8 -2 12 -3 14 2 15 2 16 3
~fron 4 2 6 -3 12 5 13 2 15 9 16 -6
~fter 7 -2 12 2 16 10
~full 2 2 5 -2 7 6 8 -2 9 -2 12 15 13 -2 14 -3 16 -5
~funk 2 2 8 2 11 3
~fuse 8 11 11 -6
~fzug 10 11 12 -2 14 2 16 -4
~gain 1 -2 2 -2 7 -2 8 -2 12 2 13 -3 14 -2 15 -2 16 18
~gang 4 4 8 2 12 -2 14 2
~ganz 1 2 15 2
~gara 4 5 5 7 7 -4 8 5 9 -4 13 -2 14 4 15 -2 16 -4
~gard 8 -2 13 -2 14 -2 16 11
~gare 14 3
~gas> 0 6 8 -2 12 -2 13 -2 14 -2 16 10
~gasg 16 2
~gash 1 -3 9 2 11 4 16 -2
~gasz 16 4
~gebr 4 3 6 2 7 10 8 2 12 -5 14 -2 16 -3
~gefa 6 -2 9 2 12 7 16 -2
~geht 3 4 10 2 12 4 13 2 14 -2 16 -3
~gel> 3 -7 4 5 10 10 12 -3 13 4 16 -2
~gela 8 -2 12 6 13 11 16 -7
~gen> 3 2 5 -5 7 3 8 -3 9 -2 12 -5 13 -3 15 2 16 10
~gend 7 -2 8 -2 9 13 12 -3 13 -2 14 -2 15 3
~gent 3 7 7 -2 8 -2 10 -6 12 7 13 -2 14 -2 16 5
~ger> 16 5
~gers 13 8 16 -2
~geru 7 -2 8 -6 9 -2 12 -5 13 -3 14 11 15 18 16 -7
~ges> 3 7 6 13 7 4 10 -6 12 -8 13 -2 16 -3
~gesc 0 6 4 -2 6 2 11 2 12 6 14 -2 15 -2 16 -6
~gesp 7 -2 8 -2 9 -2 10 3 12 -3 13 20 14 -3 15 3 16 -8
~gest 7 -2 12 12 13 4 14 -2 15 -2 16 -4
~get> 3 7 9 -2 12 -4 13 -2 16 7
~getr 4 2 15 2
~gets 7 -10 9 14 11 2
~gett 9 -2 12 -2 13 -2 14 -2 15 -2 16 14
~ghbo 1 -7 13 -8 14 6 15 3 16 8
~ght> 3 -2 4 -2 5 -2 7 2 8 4 9 7 10 2 13 -8 14 -5 15 12 16 -6
~ghts 8 6
~ging 2 2 5 2
~glas 6 3
~goes 8 -2 12 -2 13 2 15 15 16 -3
~goin 1 3 8 -12 9 23 12 -2 13 -3 16 -3
~gone 16 4
~good 12 -3 16 10
~got> 3 5 10 -4
~gril 1 2 12 -2 14 3
~grou 3 5 10 -4
~gska 2 3
~gstu 6 5
~gute 0 7 4 4 16 -5
~habe 7 -2 8 -2 9 -2 12 -3 13 19 14 -2 15 -2
~hahn 5 2
~half 8 2 11 4 12 3 16 -2
~hall 2 -3 5 2 8 6
~halt 2 2 8 9 10 2 12 -2 13 -2
~hand 3 3 4 2
~hang 3 3 8 2 12 -4 13 6 14 -2
~hank 1 -2 8 -2 12 -3 13 -3 16 18
~has> 3 4 4 4 5 -2 7 5 9 -2 12 -6 13 6 14 -2 15 -3
~hat> 4 9 10 -2 11 2 12 2 13 -2 16 -3
~haus 4 -2 6 10 7 -2 8 -2 9 -2 12 5 13 -2 15 -2 16 4
~have 4 -2 7 -2 12 -3 13 -2 16 12
~hbar 0 6 14 2 15 4 16 -4
~hbou 1 -7 13 -8 14 6 15 3 16 8
~head 5 -8 7 9
~heat 2 -2 9 15 11 3 12 -3 16 -4
~hed> 6 3 7 -2 8 -2 9 -2 12 -3 13 22 14 -2 16 -7
~heis 9 2 11 2
~heiz 7 -2 9 17 12 -2 16 -4
~hell 2 -2 3 -2 6 3 7 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 15
~help 1 -2 5 -4 7 4 16 5
~hen> 7 5 8 5 9 -2 10 2 11 -4 12 2 13 -2 14 -3 15 -2
~hene 0 2 1 -2 13 11 15 -3 16 -2
~her> 5 -2 7 -3 8 -2 9 -2 11 5 12 -6 13 12 14 -3 15 2 16 5
~herd 1 -3 11 7
~here 1 3 5 -3 8 -4 9 -3 13 -2 14 8 15 -2 16 5
~herm 9 17 12 -3 16 -4
~heru 1 -3 2 2 8 5
~heut 4 5 8 -2 12 -3 13 -2 16 10
~hick 1 2 7 3
~high 4 5 7 -2 9 2 12 -4 16 4
~hild 13 6 16 -2
~hilf 3 3
~hind 10 2 12 3 14 6 16 -5
~hine 7 -2 11 11 12 -2 15 -2 16 -2
~hing 1 8 2 -8 4 -2 6 7 7 -3 8 -3 10 -2 12 -7 13 -3 14 2 15 -2 16 14
~hint 3 -7 10 7
~his> 3 4 7 7 10 -3 16 -2
~hlaf 15 7 16 -2
~hlag 2 3 6 3
~hler 8 2 11 3 16 3
~hlie 6 4 11 2 12 -3 15 -2 16 6
~hlos 6 2 12 -3 13 8 16 -2
~hlsc 11 8
~hlt> 1 -10 11 3 12 8 13 2 16 5
~hlus 2 2 6 13 7 -2 8 -2 12 -3 13 8 14 -2 16 -6
~hmas 11 6 15 -2
~hmel 1 2 13 10 16 -3
~hne> 6 15 11 2 12 -2 13 -2 16 -5
~hnun 1 3 3 3 5 -2 6 7 9 11 12 -6 13 -3 14 -2 16 -6
~hob> 11 3
~hoch 5 18 7 -8
~hock 2 2
~hof> 4 4 8 2 12 -3 13 3 14 2 15 3 16 -6
~hole 4 2 5 -4 7 3 8 -2 9 -3 12 22 13 -2 14 -2 15 -2 16 -9
~home 4 -2 12 -2 16 12
~hon> 5 2 8 -2 9 -2 12 -3 13 -2 16 12
~hort 2 10 5 2 16 -4
~hose 5 -7 7 10
~hoss 0 8 10 3 16 -5
~hot> 7 2 8 -2 9 11 11 2 12 -2 16 -4
~hour 3 5 10 -4 15 2
~hout 14 -2 15 10 16 -2
~howe 5 -13 7 16
~hows 9 3 10 5 11 4 13 -2 16 -2
~hran 11 8 12 3 16 -2
~hroo 4 -2 8 5 12 4 16 -2
~hrou 5 7 7 -3
~hrst 3 2 10 10 16 -2
~hrt> 15 2
~hte> 7 -2 8 -2 12 -2 13 -2 16 16
~htig 10 2
~hts> 7 -2 8 3 9 -2 12 -5 13 -2 14 -3 15 23 16 -6
~hund 7 -2 8 -2 9 -2 10 -3 12 -6 13 -2 14 23 15 3 16 -3
~hut> 12 4 15 9 16 -5
~hwer 12 6
~iato 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~ibt> 7 -2 12 -3 13 -2 16 12
~ice> 2 -2 9 3 10 2 15 2 16 -2
~iced 11 8 16 -2
~ich> 0 2 3 2 4 5 6 2 8 -5 10 -3 11 -2 12 -5 13 6 14 -5 16 6
~iche 1 -2 7 -2 8 3 12 12 13 -2 14 -2 15 2 16 -3
~icht 1 -3 5 -2 7 2 9 8 10 3 11 3 12 -3 13 -2 16 -3
~ick> 0 2 6 2 12 -2
~icke 7 2 8 -2 10 8 16 -2
~iday 16 4
~ide> 4 3 12 -3
~idge 7 -2 11 6
~idor 1 2 5 -2 12 -3 14 3 15 6 16 -2
~ids> 5 -4 15 7
~iech 2 2 7 2
~iede 9 2 10 2 12 -3 16 7
~iefg 5 12 7 -4
~iefk 13 6
~iege 3 -6 4 5 10 9 12 -3 14 2 16 -2
~iegt 12 -2 13 -2 14 16 16 -4
~ieht 1 2 11 2 14 3
~iema 3 -2 16 10
~iept 11 3
~ier> 3 5 10 -3 12 -2 16 10
~iert 1 3 10 2 12 -2 14 7 16 -4
~iese 4 -14 9 -2 12 11 13 -2 14 20 16 -5
~iess 6 4 11 2 12 -3 15 -2 16 6
~iff> 13 2
~ift> 3 4 7 -2 8 -5 10 25 12 -4 13 -2 15 -3 16 -5
~igar 14 3
~igh> 4 5 7 -2 9 2 12 -4 16 4
~ighb 1 -7 13 -8 14 6 15 3 16 8
~ight 3 -2 4 -2 5 -2 7 2 8 6 9 8 10 2 13 -8 14 -6 15 12 16 -5
~igt> 7 -2 8 -2 9 5 11 2 12 -3 13 -2 14 -2 16 7
~ike> 7 -3 8 -3 9 -2 10 -2 11 -2 12 -5 13 20 14 -4 15 -2 16 5
~ildi 1 -2 5 -5 6 3 7 5 16 3
~ile> 4 -8 12 16 16 -2
~iler 0 2 1 -2 5 2 7 -3 9 13 13 -2 16 -4
~ilet 5 2 7 10 12 -2 16 -2
~ilfe 3 3
~ilin 2 2 7 -3 12 5
~ill> 5 -2 7 2 8 -3 9 -2 12 -5 13 -3 14 -3 15 -2 16 20
~illi 15 4
~imme 6 -4 7 -3 8 10 10 -2 11 -2 13 -3 14 -2 15 -2 16 11
~immt 1 -4 11 3 16 5
~ince 2 -2 7 8 10 2 16 -2
~ind> 4 3 7 -2 8 -2 9 -2 12 2 13 -2 14 4 15 -2 16 5
~inde 10 2
~indo 4 2 12 6 16 -2
~ine> 1 -3 2 14 4 -9 6 3 7 -3 8 -6 9 -2 11 9 12 6 13 -2 14 -2 16 -4
~inen 4 -3 11 3 13 2 16 8
~iner 1 3 3 5 8 3 13 -2 16 -2
~ing> 1 2 2 -3 3 -2 8 -2 9 6 12 -4 13 4
~inga 4 4 8 2 12 -2 14 2
~inge 6 11 7 -2 8 -3 9 9 10 -2 12 -9 13 6 15 -2
~ings 4 -2 15 2
~inig 1 -4 10 -2 14 3 16 5
~ink> 7 2
~inks 12 -2 14 7 16 -3
~inkt 7 -2 8 4 10 -3 13 4 14 5 16 -2
~ins> 1 3 5 -3 6 13 7 -6 8 -2 9 -3 12 2 13 -2 14 11 16 -8
~inst 1 -2 2 2 4 4 13 4
~insu 1 -2 16 7
~int> 12 4
~inte 2 -4 3 -6 8 4 10 7 13 3
~into 1 -4 12 -2 14 5
~inut 5 2 13 4
~ion> 8 10 9 -2 10 2 13 -2 16 -7
~ipe> 5 2 7 5
~ippi 5 3 7 4
~ips> 7 7 8 9 11 -6 16 -2
~ird> 4 2 7 -2 8 -2 11 3 12 -3 14 -2 15 5 16 3
~ire> 1 9 5 -2 7 -2 8 -3 9 -2 10 -2 11 -4 12 6 13 11 14 -3 15 -3
~ires 2 2
~irs> 1 10 2 -2 5 2 7 -2 9 -2 12 -3 14 -2 15 5 16 -4
~irty 9 -2 11 3 12 7 14 -3
~irwe 1 -7 14 8
~isch 3 5 4 -2 7 15 8 -3 9 -2 12 3 13 -3 15 -2 16 -6
~ise> 10 6 15 -2
~ish> 4 -3 14 7
~iss> 8 -2 11 2 12 7 16 -3
~ist> 3 -2 4 -5 6 -2 7 -3 8 8 10 2 11 -2 12 11 13 2 14 -4 15 -3 16 -3
~iste 4 3 7 -2
~itch 8 13 9 -3 11 -2 12 -4 13 -3 14 -2 15 -3 16 8
~iter 11 2
~ith> 2 -2 3 -2 5 2 10 4
~its> 3 -2 4 -2 5 4 6 9 7 -2 9 4 12 -5 14 -2 16 -3
~itte 0 5 2 -2 3 -2 7 -2 9 7 10 -3 11 -2 12 2
~ittl 10 3 11 2
~itzt 2 2 5 -7 7 9
~ive> 2 -2 7 -4 8 -3 9 -3 12 20 13 -4 14 -3 15 -2 16 7
~izko 9 5
~izun 9 13 16 -3
~jede 6 16 12 -2 13 -2 16 -5
~jema 3 2
~kabe 2 3 8 12 16 -4
~kalt 9 17 16 -10
~kann 6 8 12 -6 15 7 16 -2
~kapu 7 -2 13 -2 14 -2 16 12
~kast 2 2 7 6 8 -2 13 4 16 -3
~kdos 8 7 16 -2
~ked> 3 7 8 -3 9 -3 12 -5 13 15 14 -3 16 -4
~keep 3 -4 8 -11 9 16 10 -2 11 -2 12 -5 13 14 15 -2
~kein 7 7 8 -3 9 7 11 3 12 -4 13 -3 14 -2 15 3
~kell 3 -2 7 -2 8 7 9 -2 13 2 14 6 15 -2 16 -6
~kelt 7 16 8 -2 9 -2 10 2 12 3 13 -3 14 -2 15 -2 16 -5
~ken> 3 2 5 6 6 -5 7 -3 10 -3 11 -2 12 4 13 -3 14 4 15 -2 16 5
~ker> 2 2 4 -9 10 3 11 3 12 10 15 -3 16 -2
~kert 3 -7 9 4 10 7
~kes> 4 -2 7 3 8 -5 9 -2 10 11 12 6 13 -2 14 -2 15 7 16 -9
~ket> 8 7 9 2 16 -2
~kets 8 4
~kett 8 10 11 -6 12 5 16 -2
~key> 12 -3 13 4 15 -2 16 7
~kids 5 -4 15 7
~king 3 -4 8 3 9 3 12 -5 14 8 15 -2
~kitc 5 2 8 -2 9 -2 12 -2 13 -2 14 -2 16 15
~klem 12 14 13 -2 14 -2 16 -3
~klin 7 -2 8 -2 12 8 13 9 16 -4
~knal 2 -2 15 3
~kner 1 2 11 3
~knob 9 5 11 4 12 -2
~komm 1 2 4 7 6 8 7 -2 8 -4 9 -3 10 3 11 -2 12 -7 13 -4 14 -4 15 -2 16 8
~kon> 4 -3 12 9 16 -2
~korp 9 5
~kuch 1 3 3 2 5 2
~kuhl 11 8
~lack 1 12 3 -6 7 -2 8 17 9 -2 10 4 13 -3 14 -4 15 -3 16 -8
~lag> 2 4
~lage 4 4 6 3 12 -3 13 4 14 -2 16 -3
~lame 0 2
~lamm 11 4 16 -2
~lamp 1 -2 2 6 5 -2 8 13 10 -6 16 -2
~land 8 3 12 7 14 -2 16 -2
~lang 10 3 15 10 16 -2
~lar> 7 -2 13 2 14 5 16 -2
~larm 1 4 7 -2 8 -4 9 -2 11 -2 12 -3 13 7 14 -2 15 15 16 -7
~lass 6 4 9 5 12 -2
~last 4 3 5 -6 8 -2 14 -2 15 -2 16 14
~lat> 5 3 7 -2 8 6 9 4 12 -2
~late 4 2 7 -3 10 2 12 -7 15 11
~latt 4 8 14 -2
~latz 5 4 7 -2 16 4
~laub 8 -2 12 -2 13 -2 14 2 16 14
~lauf 12 -3 13 8 14 2 16 -5
~laun 2 2 8 -2 11 5
~lcon 3 7 9 -2 12 -3 13 -2 14 9 16 -3
~lder 1 2 12 -2 13 8 14 -2 15 4 16 -4
~ldin 1 -2 5 -5 6 3 7 5 16 3
~leak 7 19 8 -2 11 2 13 -2 14 -2 15 -2 16 -6
~lean 4 3 12 -2
~leas 5 -3 6 -3 8 -2 9 -2 10 -3 12 -3 16 17
~leav 1 3 13 -2 14 4
~lect 8 4 12 -2 14 -2 16 8
~led> 10 8 16 -2
~leer 1 2 3 -2 10 4
~left 1 -2 12 -3 14 7 16 2
~leib 8 2 14 3
~lemm 12 14 13 -2 14 -2 16 -3
~len> 2 -2 4 -4 6 -2 12 11 13 4 14 -2 15 3 16 -4
~ler> 7 -3 8 6 9 6 12 -4 14 4 16 -5
~les> 6 -8 12 -2 14 11 16 7
~let> 7 7
~lett 5 2 7 3 12 3 16 -2
~leva 10 10 16 -3
~lfe> 3 3
~lich 8 5 15 3
~lick 6 2 8 -2 10 6 12 -2
~lieg 12 -3 13 -2 14 18 16 -4
~lier 12 -2 16 11
~lies 4 -11 6 3 11 2 12 10 15 -2 16 5
~lift 3 4 7 -2 8 -5 9 -2 10 26 12 -4 13 -2 15 -3 16 -5
~ligh 7 -3 8 -3 9 14 10 5 11 3 12 7 13 -3 14 -5 15 -3 16 -7
~like 5 2 7 -2 8 -2 12 -3 13 -2 14 -2 16 14
~ling 4 2 7 -3 12 2 13 5 14 -2 16 -3
~link 7 -3 8 4 12 9 13 4 14 -2 16 -3
~litt 10 3 11 2
~live 10 2
~lkon 4 -2 12 10 16 -2
~llar 7 -2 13 2 14 5 16 -2
~lle> 5 -8 7 9 12 5
~lled 10 8 16 -2
~llen 2 -2 4 -5 6 -2 9 2 12 13 13 -2 16 -3
~ller 3 -2 7 -2 8 7 9 -2 13 2 14 6 16 -6
~llin 15 3
~llo> 2 -2 3 -2 6 2 7 -2 12 -3 13 -2 14 -2 16 14
~llra 1 3 14 2
~lls> 4 -3 9 3 11 2 12 -2 14 10 16 -3
~llt> 7 6 12 -2 14 2 15 4 16 -3
~llwa 5 2 14 2
~lmt> 1 4 14 -2
~lock 3 5 4 -7 6 3 7 -2 8 -3 9 -3 10 -2 11 -2 12 2 13 29 14 -3 15 -2 16 -12
~lood 1 -2 5 -3 8 5 12 2 16 6
~look 2 -4 8 4 12 -3 13 -2 14 -2 15 -2 16 13
~loor 2 -3 3 2 5 2 7 -2 10 4 15 3 16 -3
~loos 4 2 7 2 9 2
~lose 6 -4 11 2 15 3
~loss 12 -3 13 8 16 -2
~lost 8 2 12 3 13 4 16 -2
~loud 6 -5 11 4 12 -2 15 13 16 -2
~low> 0 2 10 5
~lowi 5 -2 14 5
~lpla 16 5
~lrau 1 3 14 2
~lsch 11 8 12 -2 13 6 16 -3
~lte> 2 2
~lter 8 12 16 -4
~luft 1 2 9 2
~lug> 7 3
~lur> 13 4
~luss 2 2 6 12 7 4 8 -2 9 -2 12 -3 13 7 14 -3 15 -2 16 -7
~lve> 5 8 7 -2
~lway 5 2 14 2
~mach 7 -2 10 -2 11 8 15 -2
~main 5 4 6 4
~make 10 5 13 11 15 -6 16 -2
~mal> 8 3 9 2 12 -2 13 5 16 -2
~mall 9 -3 12 7
~man> 3 8 10 -6
~mand 16 8
~mark 2 2 9 -4 12 5
~masc 11 7 15 -2
~mebo 13 -2 14 2 15 -2 16 9
~mehr 4 5 5 2 12 -2 16 -2
~mein 3 3 6 6 8 2 12 -7
~meld 1 2 13 10 16 -3
~mell 0 2 9 2 14 5 16 -3
~men> 1 2 4 9 8 -2 12 -5 14 -2 16 4
~ment 3 -2 4 3 6 2 10 4 12 -2
~meon 3 -5 7 -2 12 -4 13 15 14 4
~mer> 7 -3 8 20 10 -2 11 -2 12 -6 13 -8 14 -2 15 -3 16 10
~mern 0 8 16 3
~mes> 7 -2 9 13 14 2 16 -4
~mete 2 -4 5 9 7 2
~meth 2 -12 7 -2 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 27
~mich 7 -2 8 -2 9 -2 12 -3 13 22 16 -7
~ming 1 3 5 2 11 -2 12 2
~minu 5 2 13 4
~mir> 4 -3 12 3 16 2
~misc 2 2 7 20 8 -2 12 -5 13 -2 16 -4
~mit> 16 4
~mme> 1 -3 3 4 8 -2 11 3 12 -2 13 -2 16 10
~mmen 1 4 4 10 8 -2 12 -5 14 -2 16 3
~mmer 0 4 3 -2 6 -3 7 -3 8 8 10 -2 11 -2 12 -3 13 -3 14 -2 15 2 16 7
~mmt> 3 -2 6 8 7 -2 8 -3 9 -2 10 3 11 3 12 6 13 -2 14 -4 15 -2
~moke 1 3 8 -2 11 -2 12 -2 13 13 14 5 15 -3 16 -4
~mono 0 2
~more 3 -2 6 2
~morg 4 5 12 -2 14 -6 16 7
~morn 4 3 7 7 9 2 12 -2 16 -2
~most 9 10 12 -2 16 -3
~moul 12 8 16 -3
~mpe> 1 -2 2 3 8 9 10 -6
~mpin 15 10 16 -2
~mull 1 4 14 4 16 -2
~musi 12 -2 15 16 16 -4
~muss 4 3 7 5 8 -2 12 15 13 -3 14 -3 15 -3 16 -8
~must 5 3 7 -2 11 4
~nach 0 4 2 -2 5 -2 8 -2 9 -2 13 -2 15 17 16 -8
~nall 2 -2 15 3
~nass 12 6
~nce> 2 -2 6 -6 7 4 8 -2 9 -2 12 8 13 -2 14 6 15 -2 16 -3
~nch> 12 -3 16 10
~nday 2 -2 10 2 12 -2 13 -2 16 12
~nden 15 10 16 -2
~nder 3 -2 4 7 8 -2 9 -2 12 3 13 -2 16 -4
~ndet 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~ndic 7 4
~ndig 12 -3 13 -2 16 15
~ndin 1 3 8 4 10 5 13 -2 15 -4
~ndle 3 4
~ndli 15 5
~ndow 4 2 12 6 16 -2
~ndry 2 2 8 -2 11 5
~nebe 5 -2 15 6
~ned> 4 2 7 -2 8 -6 12 5 13 -2 15 -2 16 10
~need 2 -3 7 2 8 -2 10 -2 11 -2 12 12 13 2 14 3 15 -3
~neig 1 -7 13 -7 14 6 15 3 16 8
~nen> 4 -3 8 -2 11 2 14 -2 16 7
~ner> 1 2 3 3 9 16 10 -2 12 -3 14 -2 15 -3 16 -3
~net> 2 -5 8 5
~neue 7 -2 8 -3 9 -3 12 -4 13 3 14 -2 15 -2 16 21
~neve 0 2 1 -2 12 3 13 12 15 -3 16 -5
~new> 5 -2 9 -2 12 13 13 7 14 -4 15 -2 16 -3
~next 1 2 12 -2 13 -3 14 6 15 2
~ngan 4 4 8 2 12 -2 14 2
~nge> 8 3 16 4
~ngel 12 -2 13 11 16 -3
~ngen 3 4 4 -2 5 -6 7 5 8 -3 9 10 10 2 12 -3 13 -2 14 -2
~nger 13 8 16 -2
~nges 6 15 12 -8 14 -2
~ngin 2 2
~ngs> 2 -4 4 -2 8 4 15 11 16 -5
~ngsk 2 3
~ngst 6 5
~ngt> 4 5 9 2 10 2 12 -3 16 -2
~nhau 14 5
~nich 1 -3 6 2 9 9 10 3 11 4 12 -4 13 -2 16 -4
~niem 3 -2 16 10
~nigh 1 -2 3 -2 7 5 8 12 9 -3 10 -2 11 -2 12 -9 13 -9 14 -3 15 20
~ning 5 -2 7 6 12 -2 14 -2 15 5 16 -3
~nist 4 3
~nke> 7 -3 8 -2 9 -2 12 5 13 -3 14 -2 15 -2 16 16
~nks> 1 -2 12 -3 13 -2 14 5 16 6
~nkt> 4 11 7 -2 8 3 9 -2 10 -3 12 -7 13 3 14 2 16 -3
~nly> 6 2 7 -10 8 3 9 14 12 -2 16 -2
~nne> 5 -4 12 -2 14 12 16 -2
~nnin 5 -2 15 6
~nnt> 1 5 8 6 9 2 14 -2 16 -3
~nob> 9 5 11 4 12 -2
~nobo 16 8
~noch 7 -2 8 -3 12 4 13 -2 16 10
~nois 4 -2 10 6 15 -2
~not> 10 6 12 -4 16 5
~now> 16 10
~noxi 0 2
~nsch 2 2 12 -3 13 6
~nsta 11 2 12 -2 13 3 15 5 16 -4
~nste 2 2 16 4
~nsur 1 -2 16 7
~nten 6 2 15 4
~nter 2 -3 3 -5 4 6 8 3 10 5 12 -3 13 2 14 -2 16 -2
~ntil 4 -2 7 -2 8 -2 12 -2 13 -2 15 4 16 11
~nto> 1 -4 12 -2 14 5
~ntra 6 -7 8 -2 12 12 14 8 16 -3
~nung 1 3 3 3 5 -2 6 7 9 11 12 -6 13 -3 14 -2 16 -6
~nur> 8 -2 12 7 15 4 16 -5
~nute 5 2 13 4
~nze> 5 -2 15 2
~oard 12 5
~oben 4 2
~obod 16 8
~och> 5 15 7 -9 8 -4 9 -2 12 2 13 -3 14 -2 16 9
~oche 4 3 6 2 7 10 12 -4 16 -3
~ock> 3 -2 6 3 7 3 8 -2 9 -2 12 -4 13 20 14 -2 15 -3 16 -8
~ocke 3 7 4 -7 8 7 9 -3 12 5 13 13 14 -2 15 -2 16 -10
~ockn 1 2 11 3
~ode> 9 7 16 -3
~ody> 7 -2 8 -2 12 -3 13 -2 14 2 15 -2 16 14
~oes> 8 -2 10 3 12 -2 14 -2 15 14 16 -4
~oesn 3 -2 7 2 9 -3 10 8 11 7 12 -2 13 3 14 -2 15 -2 16 -5
~off> 5 5 6 6 7 -4 10 -2 12 -5 13 -2 14 -3 15 6 16 -2
~offe 2 2 4 2
~offn 13 5
~ohl> 0 9 16 -4
~ohne 6 14 7 -2 9 -2 11 2 12 -3 13 -3 14 -2 15 -2 16 2
~ohnu 1 3 3 3 5 -2 6 8 9 11 12 -6 13 -2 14 -2 16 -8
~ohre 7 6 8 5 15 -2 16 -2
~oile 1 -2 5 4 7 5 9 9 12 -2 13 -3 14 -2 16 -5
~oing 1 3 8 -12 9 23 12 -2 13 -3 16 -3
~oise 4 -2 10 6 15 -2
~oke> 1 3 7 -2 11 -2 12 -2 13 12 14 4 15 -3 16 -4
~oken 3 3 4 -2 5 3 6 -7 7 -3 10 -3 11 -2 12 7 13 -3 14 5 15 -2 16 6
~oker 11 4 15 -3
~old> 3 13 5 -2 7 2 9 4 10 -5 12 -2 13 -2 14 4 16 -5
~ole> 4 2 5 -4 7 3 8 -2 9 -3 12 22 13 -2 14 -2 15 -2 16 -9
~oll> 8 2 14 8 16 -2
~olt> 3 4 6 2 10 -2 16 -2
~ome> 3 -3 6 2 7 -3 8 -2 9 -2 10 4 12 -5 13 -2 14 -2 15 -3 16 18
~omeb 13 -2 14 2 15 -2 16 9
~omeo 3 -5 7 -2 12 -4 13 15 14 4
~omes 1 -3 9 4 14 4
~omet 2 -12 7 -2 8 -2 9 -2 12 -3 13 -2 14 4 15 -2 16 27
~omin 1 4 5 2 11 -2 12 2
~omme 3 2 4 9 7 -2 8 -3 12 -6 13 -3 14 -2 15 -2 16 11
~ommt 1 2 6 11 8 -2 9 -2 10 5 12 -3 13 -3 14 -3
~one> 3 -4 7 -2 9 -2 12 -4 13 12 14 3 16 2
~ong> 10 4 12 -2 14 7
~only 6 2 7 -10 8 3 9 14 12 -2 16 -2
~onne 5 -4 14 13 16 -2
~onox 0 2
~ont> 6 -3 7 -2 8 -2 11 2 12 10 14 -2 15 5 16 -6
~ony> 3 7 9 -2 12 -3 13 -2 14 10 16 -3
~ood> 5 -5 11 3 14 -2 15 -2 16 15
~oof> 9 -3 12 9 14 4 16 -3
~ook> 7 -2 8 -2 9 -2 12 -3 13 -3 14 -3 15 -2 16 21
~ooke 6 2 11 4 15 -3
~oom> 4 -2 6 -2 8 2 12 3
~oor> 2 -2 6 3 7 -3 8 -2 9 -2 12 14 13 -6 15 3 16 -3
~oorb 12 4 13 6 16 -2
~oors 3 -2 12 -7 13 17 14 -2 15 7 16 -8
~oose 4 2 7 2 9 2
~open 6 3 12 6 14 -4 15 -2 16 -2
~oper 6 -3 12 3
~opft 7 5 9 2
~ople 14 3
~oppe 7 -2 8 6 11 3 12 -2 16 -2
~ops> 7 -2 9 4 10 2 11 4 16 -2
~ore> 3 -8 6 2 16 10
~orge 4 5 12 -2 14 -6 16 7
~ork> 3 -7 7 3 8 2 16 10
~orki 8 5 10 3 11 2 12 -3 16 -3
~orni 4 5 7 7 12 -3 16 -2
~orpe 9 5
~orri 1 2 5 -2 12 -3 14 3 15 6 16 -2
~ors> 3 -2 8 -2 9 3 12 -7 13 17 14 -2 15 6 16 -8
~ort> 2 10 5 2 16 -4
~ose> 4 2 5 -4 6 -3 7 6 8 3 16 -2
~oss> 0 5 2 -4 4 -2 7 -2 8 2 9 -2 12 11 13 5 14 -3 15 -2 16 -7
~osse 4 2
~ost> 8 2 12 3 13 4 16 -3
~othe 15 4 16 -2
~oud> 11 4 12 -2 15 9 16 -2
~ough 5 5 7 -2
~ould 7 -2 8 -5 9 -2 12 12 14 -4 15 -3 16 12
~ound 1 2 3 4 4 2 10 -4 12 -3 13 4 16 -2
~our> 1 -3 3 2 5 2 7 -2 8 2 9 -2 10 -3 12 4 13 -7 15 -2 16 11
~ours 1 -6 14 7 15 6 16 -3
~out> 7 -3 8 -5 9 8 10 3 12 -6 13 16 14 -3 16 -6
~ove> 4 -3 9 -3 10 3 11 5 12 -2 14 2 15 5 16 -3
~oven 1 4 8 -3 9 -3 11 9 12 -2
~over 5 2 7 -3 8 3 12 -2 14 3
~ower 2 19 5 -12 7 12 9 -2 12 -4 13 -2 14 -2 16 -5
~owin 5 -2 14 5
~own> 1 -2 2 19 3 -2 4 4 7 -3 8 -8 9 -2 10 5 11 -2 12 6 13 -4 14 -3 15 -2 16 -5
~owns 1 2 6 2
~ows> 1 -2 9 4 10 4 11 4 13 -2 16 -3
~oxid 0 2
~pain 12 7
~pane 4 5 12 -3
~park 5 2 7 -6 8 19 9 -3 10 -2 11 -2 13 2 14 -3 15 -5 16 7
~part 3 -2 6 2 15 4
~path 14 4
~ped> 7 2 8 4 9 -2 11 2 12 -2 14 2 16 -3
~pen> 6 2 7 -2 12 8 14 -4 15 -2 16 -2
~penh 14 5
~pens 4 4
~peop 14 3
~per> 9 4 12 3
~perl 6 -3 12 3
~perr 7 -2 8 -2 9 -2 12 -3 13 20 15 -2 16 -7
~pfen 4 3 7 7 15 -2 16 -2
~pft> 7 5 9 2
~piel 15 5
~piep 11 3
~ping 4 5 5 3 7 2 9 -2 12 -5 15 7 16 -3
~pipe 5 2 7 10 15 -3 16 -2
~plac 2 -4 7 4 12 4 16 -3
~plas 4 3
~plat 4 8 5 3 7 -2 12 -3 14 -2 16 3
~play 10 5 15 2
~ple> 14 3
~plea 5 -3 6 -3 8 -2 9 -2 10 -3 12 -3 16 17
~plug 7 3
~powe 2 24 7 -2 9 -2 12 -4 13 -2 14 -2 16 -6
~pped 7 2 8 5 9 -2 11 2 12 -2 16 -2
~ppen 1 2 4 3 7 -3 8 -2 12 -3 13 -2 14 3 15 -2 16 8
~ppin 4 6 5 3 7 4 12 -4 16 -2
~pram 2 -2 12 -2 13 6 16 4
~pres 7 4 9 2
~prit 5 -7 7 9
~prob 7 -2 8 -2 9 -2 12 -4 13 -2 14 -2 15 -2 16 21
~prop 6 -3 12 3
~prun 4 -3 8 -5 10 3 11 4 12 12 16 -3
~psta 2 -3 5 2 15 9 16 -2
~putt 7 -2 13 -2 14 -2 16 12
~putz 4 3 12 3
~qual 1 4 14 -2
~rack 4 3 9 2 12 3 14 -2 16 -3
~radi 5 3 7 -2 9 14 12 -2 14 -4 16 -2
~rage 4 5 5 7 7 -4 8 5 9 -4 13 -2 14 4 15 -2 16 -4
~rail 12 19 13 -2 14 -2 16 -5
~rain 9 -3 11 2 12 4 14 3
~ram> 2 -2 10 2 16 7
~ranc 6 -7 7 -2 8 -2 12 11 13 -2 14 8
~rand 1 -5 12 6 13 5 14 -2 16 4
~rang 13 8 16 -2
~rank 11 8 12 3 16 -2
~rann 8 4
~rauc 1 5 7 -2 8 -2 9 5 10 -2 12 -3 13 7 15 -2 16 -2
~raum 1 3 8 6 10 -7 14 7 16 -3
~raus 3 4 7 -2 8 3 10 -3 12 -2 16 6
~rbox 12 4
~rch> 4 2 12 -2 14 -2 16 6
~rden 2 -2 3 -2 5 -2 7 2 8 -2 10 -2 11 -2 12 11 14 -4 15 11 16 -2
~rdge 0 8 10 3 16 -5
~rds> 12 5
~read 16 2
~reak 12 5
~rech 13 4
~red> 1 -2 10 4 16 3
~ree> 8 -5 12 11 16 -2
~reet 6 3 12 -2
~rehe 9 5
~rein 10 -2 14 3
~ren> 1 2 10 3 13 4 16 -2
~renn 1 4 7 -2 8 2 9 21 11 -2 12 -3 13 -2 14 -3 15 -2 16 -7
~repp 4 3 7 -2 12 -2 14 4 16 -2
~res> 9 -6 12 2 14 8
~ress 7 3 14 3 16 -2
~rett 14 3
~rflo 5 -2 14 5
~rgen 4 4 12 -3 14 -6 16 13
~rich 5 -6 6 -2 7 6 8 -2 12 20 13 -2 14 -2 15 -2 16 -6
~ridg 7 -2 11 6
~rido 1 2 5 -2 12 -3 14 3 15 6 16 -2
~riec 2 2 7 2
~rief 13 6
~rill 1 2 12 -2 13 -2 14 2 15 3 16 3
~rin> 0 7 16 -4
~ring 7 -4 8 4 9 8 10 -2 12 -5 13 13 14 -4 16 -4
~ripp 5 3 7 4
~rips 7 7 8 9 11 -6 16 -2
~riss 7 -2 12 7 16 -2
~ritz 5 -7 7 9
~rive 5 2 7 -3 8 -2 9 -2 12 24 13 -4 14 -3 15 -2 16 -5
~rkin 8 5 10 3 11 2 12 -3
~rks> 14 -2 15 6
~rly> 6 -3 12 3
~rme> 9 8 16 -3
~rnin 4 2 7 6 12 -2 16 -2
~roch 4 3 6 2 7 11 8 -2 12 -4 14 -2 16 -3
~rock 1 2 11 3
~roff 4 2 13 5
~rohr 5 2 7 8 8 4 12 -2 15 -2 16 -3
~roke 3 4 5 4 6 -6 7 -3 10 -3 11 -2 12 6 13 -4 14 5 15 -2 16 6
~rom> 2 2 4 -2 5 2 7 -2 8 -2 12 -3 15 2 16 2
~rong 10 4 12 -2 14 7
~ront 4 2 6 -3 12 5 13 2 15 9 16 -6
~roof 9 -3 12 9 14 4 16 -3
~room 4 -2 6 -2 8 2 12 3
~rope 6 -3 12 3
~ropf 2 2 9 3
~ross 2 -4 4 2 8 5
~roug 5 7 7 -3
~roun 3 4 10 -4 12 -2 13 6 16 -2
~rper 9 5
~rrid 1 2 5 -2 12 -3 14 3 15 6 16 -2
~rrt> 7 -2 8 -2 9 -2 12 3 13 21 14 -2 15 -2 16 -8
~rsch 13 2
~rst> 5 6 9 -2
~rstu 3 2 10 10 16 -2
~rtur 6 -4 12 6
~rty> 9 -2 11 3 12 6 14 -3 15 3
~ruck 5 6 7 -5 8 -3 9 -4 12 -6 13 -3 14 -2 15 17 16 4
~ruhe 7 -2 8 -2 9 -2 12 -2 13 -2 15 9 16 9
~run> 2 -2 4 -2 5 2 10 2 15 2
~rung 1 -3 4 -3 7 -2 8 2 9 3 10 2 11 2 13 -2 14 -2 15 6 16 -3
~runn 5 -2 15 6
~runt 4 9 7 -2 12 -2
~rwel 1 -7 14 8
~ryer 11 3
~rywh 14 9 16 -2
~rzim 12 2
~sade 4 2
~safe 16 4
~sch> 2 2 12 10 16 -2
~scha 1 -4 2 2 8 8 16 4
~schb 7 21 8 -2 12 -5 13 -2 16 -4
~sche 1 -3 3 5 5 6 6 2 7 -5 12 -4 13 10 14 -3 16 -2
~schi 11 8 13 4 15 -2 16 -4
~schk 3 2 5 -6 7 8 11 3
~schl 2 2 4 -2 6 10 7 -3 8 -3 9 -2 12 -4 13 6 14 -3
~schm 2 2 11 5 15 -2
~schn 7 -2 8 -2 9 -2 12 5 13 -2 14 6 15 -2 16 2
~scho 0 5 3 -2 5 2 7 -2 8 -2 9 -2 10 3 12 -3 13 -2 14 -2 16 10
~schr 7 -2 11 7 12 3 15 3 16 -3
~scht 5 -2 7 7 9 -2 10 2 12 2 13 2 15 -2 16 -4
~schw 8 -3 9 -2 12 25 13 -3 14 -3 15 -2 16 -9
~sed> 3 2 4 2 12 -2
~see> 1 3 7 -2 8 -2 9 -2 12 -4 13 -2 14 -3 15 -2 16 20
~sehe 1 3 5 -2 14 -2 15 2
~sehr 10 3
~seit 1 2 10 2 12 -2 13 -2 14 3
~sel> 6 13 8 -2 12 -3 13 8 14 -2 16 -6
~seme 10 5
~sen> 4 4 6 6 8 2 12 -6 16 -2
~ser> 5 7 7 9 8 -2 9 8 12 -4 13 -3 14 -2 15 -2 16 -6
~ses> 4 2 15 2
~shed 6 3 7 -2 8 -2 12 -3 13 23 14 -2 16 -7
~sher 1 -3 11 11 12 -3 13 14 16 -9
~shin 1 2 5 2 7 -3 11 3
~shoc 2 2
~shou 7 -2 12 -2 13 -2 14 -4 15 9 16 8
~show 5 -12 7 14 9 2 10 4 11 3 13 -2 16 -2
~shut 12 4 15 9 16 -5
~sich 0 4 1 -2 4 9 7 2 9 2 12 -4 13 -2 14 -3 16 -5
~side 5 -7 7 9
~sie> 0 8 16 -4
~sinc 2 -2 7 8 10 2 16 -2
~sind 12 -2 16 13
~sing 5 4 7 -3
~sink 7 2
~sitz 3 3 10 -3
~skas 2 3
~smal 9 -3 12 7
~smel 0 2 14 5 16 -3
~smok 1 4 3 -3 8 -2 11 -2 12 -2 13 12 14 7 15 -3 16 -4
~snt> 7 2 9 -3 10 5 11 7 12 -2 13 3 14 -2 15 -2 16 -5
~sock 8 11
~some 2 -9 3 -4 7 -3 8 -2 9 -3 10 -2 11 -2 12 -6 13 8 14 7 15 -3 16 22
~son> 9 4
~spar 13 2
~sper 7 -2 8 -2 9 -2 12 -3 13 20 15 -2 16 -7
~spie 3 -7 10 10 15 4
~spre 13 4 16 -2
~spri 5 -7 7 9 9 2
~spru 4 -3 7 -2 8 -2 10 3 11 4 13 -2 16 7
~spul 7 8 11 4 12 -2 16 -3
~ssad 4 2
~ssch 1 4
~sse> 12 5 14 -2 15 7 16 -3
~ssel 6 14 7 -2 8 -2 12 -3 13 8 16 -6
~ssen 1 -2 4 4 6 6 8 2 12 -6 16 -2
~sser 5 6 7 12 8 -2 9 6 12 -4 13 -3 14 -2 15 -2 16 -6
~sst> 4 10 6 -2 7 -2 9 4 12 -4 13 -2 14 -3 15 -2 16 4
~sste 7 -2 9 3 12 15 13 -2 15 -2 16 -5
~ssur 7 4 9 2
~stai 1 4 2 -2 4 5 7 -2 8 2 9 -2 12 -2 13 -2 14 2 15 3 16 -4
~stan 15 6 16 -2
~star 11 2 15 8 16 -2
~ste> 7 -2 8 -2 9 3 10 2 12 14 13 -2 14 -2 15 -2 16 -5
~stec 2 3 8 5 10 2
~steh 1 2 5 9 7 -3
~stei 12 -2 16 5
~stel 7 -2 8 -2 12 15 13 -2 14 -2
~sten 2 2 7 5 8 -2 13 4 16 -2
~ster 4 5 7 -2
~stic 10 4 13 2 16 -2
~stif 13 2
~stil 2 2 12 -2 16 10
~stin 10 -3 12 -2 14 12 16 -3
~stoc 8 21 12 -3 13 -2 14 -7 16 -4
~stop 7 3 8 4 11 5 12 -3 13 -2 16 -3
~stor 9 5 12 -2 15 9 16 -4
~stra 13 8 16 -2
~stre 6 3
~stri 7 -2 8 -2 12 24 13 -2 14 -2 15 -2 16 -7
~stro 5 -2 7 -2 8 4 14 7 16 -2
~stuc 3 2 12 2
~stuh 3 2 10 9 16 -2
~stun 1 2 13 -2 15 10 16 -2
~stur 4 3 6 6 7 -2 12 5 15 -2 16 2
~sure 1 -2 7 3 9 2 16 3
~swit 2 2
~szah 16 4
~tag> 0 6 10 2 15 6 16 -5
~tage 3 7 12 -2 14 2 16 -2
~tain 1 4 5 2 7 -2 8 -2 12 18 13 -2 14 -2 16 -8
~tair 1 4 2 -2 4 5 5 2 7 -2 8 2 9 -2 12 -3 13 -2 14 2 15 4 16 -5
~take 7 5 8 -5 11 2 12 11 16 -4
~tap> 7 12 9 -2 16 -2
~tark 15 2
~tart 11 2 15 7 16 -2
~tch> 7 -2 8 20 13 -2 15 -3 16 -6
~tche 5 2 8 -2 9 -2 12 -2 13 -2 14 -2 16 14
~teck 2 3 8 5 10 2
~tect 13 5
~ted> 4 3 12 -4 16 8
~teht 1 2 5 9 7 -3
~tein 12 -2 16 5
~tell 7 -2 8 -2 12 14 13 -2 14 -2
~ten> 0 3 1 -5 4 6 8 -3 9 -3 10 -2 11 -2 13 -2 16 7
~tens 2 2 12 -3 13 6
~ter> 3 -2 4 2 5 6 7 5 9 4 12 2 13 -3 14 -3 15 -2 16 -3
~terb 12 4
~tern 2 -6 8 5 15 2
~tert 12 2
~tery 13 7
~tes> 4 4 7 9 9 -2 12 6 13 -2 14 -2 16 -7
~test 8 -2 12 -2 13 5 16 7
~tet> 9 5 12 -2
~than 1 -2 8 -2 12 -3 13 -3 16 18
~the> 12 6 14 2 16 -4
~ther 1 3 5 -3 9 3 14 3 16 -4
~thic 1 2
~thin 1 10 2 -10 4 -2 7 -2 8 -3 11 -2 12 -3 13 -2 16 18
~this 3 4 7 7 10 -3 16 -2
~thre 14 7 16 -2
~thro 4 -2 5 5 7 -3 8 4 12 3 16 -2
~tief 5 12 7 -4
~tiff 13 2
~tig> 10 2
~til> 4 -2 7 -2 8 -2 12 -2 13 -2 15 4 16 11
~tile 4 -9 12 17 16 -2
~till 2 2 12 -2 16 10
~ting 7 -3 8 -3 9 9 10 -2 11 -2 12 -2 13 7 16 -3
~tink 10 -3 12 -2 14 12 16 -3
~tion 8 11 10 3 13 -2 16 -7
~tle> 8 10 10 2 11 -4
~tock 8 21 12 -3 13 -2 14 -7 16 -4
~toil 5 2 7 10 12 -2 16 -2
~ton> 8 -4 10 6
~tonn 5 -4 14 13 16 -2
~too> 8 2 9 4 12 -2
~top> 1 2
~topf 4 -3 7 6 12 3
~topp 7 -2 8 6 11 3 12 -2 16 -2
~tops 10 3 11 4
~tor> 5 2 7 -2 8 -2 9 7 10 6 12 4 14 -5 16 -4
~tors 9 5 16 -2
~tran 6 -6 7 -2 8 8 9 -2 12 8 14 6 15 -2 16 -5
~tree 4 2 6 3 8 -5 12 9 16 -2
~trep 4 3 7 -2 12 -2 14 4 16 -2
~tric 7 -3 8 2 9 -2 12 20 13 -3 14 -3 15 -2
~troc 1 2 11 3
~trom 5 -2 7 -2 8 5
~tron 14 9 16 -2
~trop 2 2 9 3
~tsch 10 3 12 5 14 -2 16 -2
~tte> 0 5 3 -2 9 8 10 -2 12 -3 13 2 15 -2
~tten 4 7 8 -2 12 5 13 -2 14 4 16 -3
~tter 3 -2 4 -2 7 12 8 -3 9 -3 11 -2 12 11 13 4 14 -4 16 -7
~ttin 8 -2 9 -3 12 -3 13 -2 14 6 15 -2 16 11
~ttle 6 -8 8 8 10 2 11 -3 12 -3 14 11
~tton 8 -4 10 6
~tuck 3 2 12 2
~tuhl 3 2 10 9 16 -2
~tund 1 2 13 -2 15 10 16 -2
~tung 5 -6 7 8 8 2
~tur> 4 -2 6 2 7 -2 9 -2 12 10 13 -2 14 -2 15 -2
~turn 2 2 4 -2 5 10 7 -2 8 -2 12 -2
~turz 4 6 12 -2
~twas 13 6 16 -2
~two> 4 -2 12 2
~tzt> 2 3 4 -3 5 -3 7 6 12 2
~ualm 1 4 14 -2
~uber 4 3 8 2 14 2 15 2
~uch> 1 3 8 2 12 -2
~uche 13 2 16 2
~uchm 1 2 13 10 16 -3
~ucht 1 -5 7 -2 8 8 9 8 13 -2 16 -3
~uck> 3 2 7 2 10 -2
~ucke 5 8 7 -5 9 3 10 2 12 -2
~ufen 10 2 12 -3 13 13 16 -6
~uft> 7 2 13 3 14 2 16 -3
~ufzu 10 11 12 -2 14 2 16 -4
~ugh> 5 6 7 -2
~ught 1 5 16 -3
~uhl> 3 2 10 9 16 -2
~uhls 11 8
~uhr> 7 9 12 -2 14 -6 16 7
~uild 1 -2 5 -5 6 3 7 5 9 -2 12 -2 15 6 16 2
~ulb> 8 5
~uld> 7 -2 8 -5 9 -2 12 13 14 -3 15 -3 16 13
~ull> 2 2 7 -2 8 -2 12 15 13 -2 14 4 16 -5
~umpe 8 -5 12 -2 14 19 16 -4
~ums> 8 26 12 -6 13 -8 16 -3
~und> 4 6 7 -2 8 -2 12 -5 13 2 15 2 16 -2
~unde 3 -2 4 6 7 -3 8 -4 9 13 10 -2 12 -8 13 -5 14 14 15 3 16 -11
~undi 1 2 7 2 8 -2 9 -2 12 -2 13 -4 14 -2 15 -2 16 13
~undr 2 2 8 -2 11 5
~ung> 1 -3 2 -2 4 -3 6 2 7 -3 8 7 9 13 10 -2 12 -7 13 -5 14 -4 16 6
~unge 5 -7 7 8 8 2 10 4
~ungs 2 2 6 3
~unkt 2 2 8 2 11 3
~unni 5 -2 15 6
~uns> 3 5 10 -2 14 2 15 2 16 -2
~unte 4 7 12 -3 14 -2 15 3 16 -2
~unti 2 -5 4 -2 7 -2 8 4 12 -2 13 -2 15 4 16 11
~upst 2 -3 5 2 15 9 16 -2
~urch 1 2 4 6 8 3 12 -4 14 -2
~ure> 4 -2 7 3 12 -3 14 7 16 -2
~urge 16 8
~urn> 2 2 4 -2 5 10 7 -2 8 -2 12 -2
~urni 1 2 12 -2 14 6 16 -2
~urs> 1 -6 14 7 15 6 16 -3
~urst 5 6 9 -2
~usch 7 11 8 2 12 -2 13 2 16 -3
~use> 4 2 8 9 11 -5 12 -2 14 -5 16 6
~usge 6 -2 7 -2 12 -3 13 20 14 -2 16 -7
~ush> 6 2 7 6 12 -2
~uss> 2 2 7 14 8 -2 9 -2 12 4 13 -2 14 -3 15 -2 16 -4
~usse 1 -3 4 3 6 11 7 -2 9 -2 10 3 12 -4 13 6 14 -2 16 -7
~usst 7 -2 9 3 12 15 13 -2 15 -2 16 -5
~ust> 5 2 7 -2 9 5 14 -3
~ustu 6 4 7 -2 8 -2 12 8 15 -2 16 3
~ute> 4 4 7 -2 8 -2 9 -2 12 -3 15 4 16 6
~uten 0 6 4 4 16 -5
~utt> 7 -2 13 -2 14 -2 16 12
~utte 3 -2 7 -2 10 2 12 16 13 -2 14 -2 16 -4
~utto 8 -4 10 6
~utz> 4 3 12 3
~valv 5 8 7 -2
~vato 10 10 16 -3
~ven> 1 4 8 -3 9 -3 11 9 12 -2
~veni 4 -3 15 2
~ver> 1 -2 5 4 7 -3 8 2 9 -2 13 9 15 -3 16 -4
~verb 1 -3 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 21
~verf 5 -2 14 5
~verr 1 3 14 -2
~vers 1 -3 7 5 16 2
~very 1 9 7 -3 8 -4 9 -3 11 4 12 -3 13 -5 15 13 16 -6
~ves> 12 -2 14 4
~ving 1 3 13 -2 16 6
~voll 14 8 16 -2
~vom> 1 -7 4 6 8 9 12 -3 14 -2 16 3
~von> 4 4 12 -3 14 -2 15 4
~vor> 8 4 12 -2 14 2
~wack 7 17 8 -2 9 -2 12 4 13 -3 15 -2 16 -5
~wall 4 -2 5 2 12 7 14 8 16 -4
~wand 4 11 12 3 14 -3 16 -2
~wann 9 3 10 2 12 -2 13 3 16 3
~ward 6 -3 12 10 16 -2
~warm 7 -10 8 -2 9 27 11 4 12 -3 13 -2 14 -2 16 -5
~was> 1 3 8 -5 9 -2 13 7 14 -2 16 6
~wasc 11 7 15 -2 16 -2
~wash 11 10 12 -2 14 -2 16 -2
~wass 5 6 7 12 8 -2 9 6 12 -4 13 -3 14 -2 15 -2 16 -6
~wate 4 -2 5 6 7 13 8 -3 9 9 12 -3 13 -3 14 -2 15 -2 16 -6
~way> 4 9 7 -2 8 -3 9 -2 11 2 13 -3 14 -2 15 -2 16 7
~week 14 -2 15 7 16 -2
~weg> 12 -2 14 -2 16 10
~wei> 3 7 8 3 16 -2
~weit 13 2
~well 1 -7 14 8
~wer> 1 -6 2 17 5 -10 7 11 9 -2 13 -2 14 -2
~werd 2 -2 4 -2 5 -2 7 3 10 -2 11 -2 12 12 14 -4 15 14 16 -11
~wet> 5 -2 7 -2 8 -2 12 24 13 -2 16 -7
~when 1 -2 7 3 8 11 9 -4 10 5 11 -5 13 7 14 -2 15 -3 16 -6
~wher 7 -2 12 -2 13 -2 14 7 16 6
~who> 5 -5 12 -3 14 -2 16 20
~whol 5 -4 7 6
~wied 9 2 10 2 12 -3 16 7
~will 2 -2 7 6 8 -2 10 3 12 -3 13 -2 16 8
~wind 4 6 12 4 16 -2
~wing 5 -2 14 5
~wir> 3 4 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 -2 16 14
~wird 7 -2 8 -2 11 3 12 -2 14 -2 15 5 16 3
~wire 2 4
~wisc 3 7 16 -2
~witc 2 2
~with 2 -2 3 -2 10 4
~wnst 1 2 6 2
~wohl 0 9 16 -4
~wohn 1 3 3 2 5 -2 6 7 7 -2 9 12 12 -6 13 -3 14 -2 16 -3
~wont 6 -2 9 2 11 3 12 11 14 -4 16 -3
~work 3 -6 4 -2 7 2 8 5 10 2 12 -3 14 -2 15 4 16 5
~yard 2 23 5 3 7 -2 8 -9 9 -2 12 -4 13 -2 14 -3 15 5 16 -6
~year 5 -6 12 3 16 6
~yer> 11 3
~ying 2 2 8 -2 12 -3 13 20 14 -2 15 -3 16 -8
~you> 6 5 12 -3 13 -2 14 -2 16 10
~ythi 1 14 8 -2 14 -3 16 -3
~ywhe 14 9 16 -2
~zahl 1 -10 8 2 16 13
~zeig 3 -7 9 6 10 7 11 3 16 -2
~zen> 11 3
~zieg 4 6 12 -2
~zieh 1 2 11 2 14 3
~zimm 4 2 6 -4 9 2 12 5
~zkor 9 5
~zug> 7 -2 8 -2 10 14 12 -2 13 -2 14 2 16 -3
~zund 1 -2 7 -2 8 -2 9 24 11 2 12 -3 13 -2 14 -2 15 -2 16 -7
~zung 9 13 16 -3
~zwei 3 6 8 2 12 -2 13 2 16 -2
~ався 7 3 10 3 12 -4 13 4
~адає 3 -2 8 9 10 4 12 -2 14 -2 16 -3
~аза> 7 2
~азом 0 2
~аков 5 4 7 5 16 -2
~акри 5 3 7 2 12 4 16 -2
~ала> 1 -4 2 5 4 -2 8 -3 12 4 14 5
~алас 8 4 11 5 12 -4
~але> 2 -2 9 5 11 3 16 -3
~ален 9 13 16 -3
~али> 4 -2 6 9 7 -3 8 -3 9 -2 11 -2 12 -12 13 11 14 20 15 -2 16 -9
~алив 2 3
~алил 4 2
~алко 1 2 12 3 14 5 16 -2
~ало> 5 7 7 -6 10 2 14 2
~альн 1 3 7 -3 11 7
~алі> 8 3
~аліз 13 -2 15 6
~амав 7 3 10 3 12 -4 13 4
~амал 6 10 8 3 11 4 12 -8 16 -2
~аман 7 -2 8 -2 12 16 13 -2 14 -3 16 -2
~амер 4 -3 11 4 13 6 16 -2
~ами> 5 27 7 -3 8 -2 10 3 11 -2 12 -8 13 -2 14 -4 16 -6
~амик 2 8 6 10 12 -7 16 -3
~амок 3 2 6 5 12 -4 13 8 14 -2 16 -3
~ампа 8 15 10 -5 12 -2 16 -2
~ана> 5 2 7 -3 8 -2 12 16 13 -2 14 -3 16 -2
~анні 5 -7 7 10 8 2 12 5 16 -3
~ано> 0 15 5 -2 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~апад 3 -2 8 9 10 4 12 -2 16 -4
~апах 7 4 14 4
~апає 7 2
~арбу 12 19 13 -2 15 -2 16 -5
~арея 9 7 15 -3
~ареі 9 5
~арти 0 11 6 14 7 -3 8 -2 9 -5 12 -9 16 -3
~аряч 7 -2 9 15 12 -2 16 -3
~астр 3 8 16 -2
~ась> 4 2 7 6 8 2 11 3 12 3 13 -2 14 -2 16 -5
~атар 1 -3 9 10 13 4 15 -3
~ати> 12 9 13 -2 16 4
~атчи 1 -3 8 3 13 4
~ахне 0 2
~аху> 4 5 12 -2
~ацює 9 2 10 4 16 -2
~ація 13 -2 15 6
~ачин 6 -6 10 2 12 7 16 6
~ашин 1 4 7 -4 11 6 12 -2 13 -2 15 5 16 -2
~ають 4 -2 5 2 7 -4 8 -4 9 -3 10 -4 11 -2 12 -5 13 3 14 2 15 34 16 -11
~аєть 5 3 6 6 11 2 12 -6 13 3 16 -3
~балк 1 2 12 3 14 5 16 -2
~бата 1 -3 9 10 13 4 15 -3
~били 2 20 7 -3 8 -5 9 -2 12 -4 13 -3 14 -2 15 -2 16 8
~боил 9 3
~брии 2 2
~бува 12 7
~біля 6 -2 7 -2 8 7 10 -4 12 8 16 -3
~вав> 4 4 12 -2
~вал> 12 8 14 -2
~вали 4 15 7 -2 8 -2 9 -2 12 -13 13 -2 14 19 15 -2 16 -6
~вало 5 8 7 -6
~валі 8 3
~ванн 5 -6 7 8 8 2 12 4 16 -3
~варт 0 11 6 14 7 -3 8 -2 9 -5 12 -9 16 -3
~вати 6 -9 12 17 16 2
~вач> 5 2 7 2
~вают 3 2 5 4 7 -2 8 -2 9 -2 10 -3 13 -3 14 -2 15 23 16 -8
~ває> 5 -2 7 3 8 12 12 -2 16 -4
~ваєт 5 5 16 -2
~вели 7 -2 16 4
~вере 6 -2 14 2
~верс 1 4 4 9 8 3 12 -2 16 -6
~верх 3 3 7 -3 8 -3 9 -2 10 9 12 -4 13 -3 14 -4 15 21 16 -10
~веря 12 -7 13 23 14 -2 15 -2 16 -5
~вері 3 2 6 7 7 -2 8 -2 12 9 13 -2 14 -3 15 -2
~весь 5 -2 15 13 16 -4
~вже> 5 3 7 -3 9 12 12 -4 13 -2 16 3
~виби 8 16 11 -2 16 -4
~виит 3 4
~вими 8 10 16 -2
~випа 2 5 4 11 8 -4 12 -3 16 -2
~витя 3 9 10 -4 11 8 16 -3
~вка> 8 -2 11 3 12 12 14 -2
~вмик 8 5 9 2
~вого 1 6 11 -3
~вода 5 4 7 9 12 -2 16 -3
~води 7 13 8 -2 9 8 12 -3 13 -2 14 -2 16 -6
~воду 7 6 9 -6 11 2 16 2
~ворі 1 -3 5 2 7 -3 9 -2 10 -2 11 -2 12 19 13 10 14 2 15 -3 16 -12
~вся> 7 2 10 3 13 3 16 -2
~вход 4 2 8 3 13 2
~вхід 12 8 16 -2
~від> 0 13 1 -2 9 -7 14 3 16 -2
~відк 3 2 10 -2 12 3 14 -2 16 6
~відп 4 -3 8 -2 12 2 13 -2 14 -2 16 14
~відр 5 27 7 -2 12 -7 13 -2 14 -2 16 -6
~відч 1 3 12 3 14 -2
~вікн 1 3 12 6 14 -2 15 2 16 -2
~вірк 16 3
~вітл 1 -3 3 3 8 16 10 -3 16 -3
~газ> 2 -2 7 -2 12 -2 13 -2 16 15
~газо 0 3
~гано 0 14 5 -2 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~гаря 7 -2 9 15 12 -2 16 -3
~гніт 3 10 10 -4 16 -2
~гори 8 2 11 6 14 -2
~горі 1 6 8 12 11 -3 12 -2 14 -2 16 -3
~гріє 11 3
~гуде 10 3 11 3
~датч 1 -3 8 3 13 4
~дах> 5 7 7 -3 8 -3 13 -2 14 14 15 -2 16 -4
~даху 4 5 12 -2
~дає> 8 8 10 4 12 -3 13 4 14 -2 16 -4
~двал 12 5 13 -2 14 5 16 -3
~двер 6 5 7 -2 8 -3 9 -2 13 10 14 -3 15 3 16 -3
~двор 1 -3 5 2 7 -3 9 -3 10 -2 11 -2 12 19 13 10 14 2 15 -3 16 -12
~день 1 -4 8 2 9 10 12 -3 13 -2 15 9 16 -7
~дере 12 3 14 2 16 -2
~дзво 7 -2 8 -2 9 -2 12 -2 13 9 16 6
~дим> 1 2 11 -2 14 5
~диму 13 5
~дині 3 -3 10 3
~дити 10 5 14 -2
~дить 5 -8 7 10 10 -2 14 5
~дка> 16 3
~дкри 3 3 10 -2
~длог 12 4
~дних 6 -2 13 2 14 2
~дно> 2 6 8 -3
~дні> 7 -2 8 -2 12 7 13 -3 14 -3 15 10 16 -4
~дом> 4 2
~домо 13 7
~допо 3 3 10 -2 16 7
~дорі 5 2 7 -5 8 6 9 -2 12 -4 13 -3 14 21 15 -2 16 -7
~дпал 4 -3 12 5
~дрот 2 6 8 -3
~дтік 5 -2 7 3
~дуже 10 2 12 -3 15 4
~дуть 0 14 5 -2 7 24 8 -2 9 -13 12 -3 13 -2 14 -2 16 -6
~дчин 1 3 12 3 14 -2
~дяку 8 -2 9 -2 12 -5 13 -3 14 -2 15 -2 16 21
~дять 10 5 12 7 14 -2 16 -3
~дів> 15 2
~дізд 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~еба> 8 5 12 10 13 -2 16 -4
~ево> 12 3
~евір 16 2
~един 3 -3 10 3
~едь> 9 3
~ежа> 1 15 10 -2 16 -9
~ежит 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~екри 5 3 7 -4
~ектр 2 3 5 -2 8 11 16 -6
~елек 2 3 5 -2 8 11 16 -6
~ель> 2 20 6 2 7 -2 8 5 9 -2 12 -4 13 -2 14 -4 15 -2 16 -6
~еля> 2 -4 4 4 7 -2 12 20 13 -2 14 -2 16 -6
~елі> 2 2 14 4
~емає 7 7 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~ення 8 2 9 12 14 -2 16 -2
~ень> 1 -4 8 2 9 10 12 -3 13 -2 15 9 16 -7
~ені> 14 9 16 -3
~епри 7 5 14 5
~ерди 10 -2 14 7
~ерев 12 2 14 2
~еред 3 -3 10 3 16 10
~ереи 6 -2 14 2
~ерек 5 3 7 -4
~ерсі 1 4 4 9 8 3 12 -2 16 -6
~ерху 3 -2 5 2 7 -2 8 -2 9 -2 10 3 12 -3 13 -3 14 -3 15 23 16 -8
~ерях 12 -7 13 23 14 -2 15 -2 16 -5
~ері> 3 2 6 7 7 -2 8 -2 12 9 13 -2 14 -3 15 -2
~есь> 5 -2 15 13 16 -4
~етка 2 5 8 4 12 -2 16 -2
~ече> 5 6 11 3
~жає> 3 -3 7 -2 8 9 9 -2 10 16 12 -2 13 -2 14 -3 16 -4
~жден 9 14 12 -2 16 -4
~жежа 1 15 10 -2 16 -9
~жежн 12 2
~жить 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~жна> 6 2 16 9
~жіть 3 3 10 -2 16 7
~закр 5 3 7 2 12 4 16 -2
~зали 2 3
~зами 2 8 6 10 12 -7 16 -3
~замо 3 2 6 5 12 -4 13 8 14 -2 16 -2
~запа 2 -2 3 -2 7 2 8 6 9 3 10 3 12 -3 14 2 15 -2 16 -5
~заст 3 8 16 -2
~заці 13 -2 15 6
~зачи 6 -6 10 2 12 7 16 6
~звер 5 2 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 15 24 16 -7
~звон 7 -2 8 -2 9 -2 12 -2 13 9 16 6
~зду> 8 -2 12 12 14 -3 16 -2
~зді> 1 2 6 5 13 -2 14 5 16 -2
~зетк 2 7 8 4 12 -2 16 -2
~злам 10 2 11 3 12 7 14 -3 16 -4
~зом> 0 2
~зірв 4 3 5 5 6 2 7 -5 12 -3 16 3
~иваю 3 3 10 -2 12 4
~иває 7 4 8 11 12 -3 14 -2 16 -5
~ився 12 4
~иде> 1 3
~идор 5 2 7 -3 8 10 14 -2 16 -2
~ижде 9 14 12 -2 16 -4
~иити 3 4
~ика> 1 -3 7 18 8 3 9 -2 10 -2 12 -5 14 -2 15 6 16 -10
~икач 8 10 16 -2
~икаю 8 3 11 -2
~икає 6 8 8 2 9 2 11 3 12 -6
~ила> 12 11 16 -3
~илас 4 2 7 8 11 -2 16 -3
~илер 9 3
~или> 2 18 7 -3 8 -6 9 -2 10 -2 11 -2 12 -5 13 -3 15 -2 16 13
~ильн 8 3 11 5 16 -3
~имає 6 6 8 6 10 -5 11 4 13 -2 14 -2 16 -2
~имик 8 10 16 -2
~иму> 13 5
~ина> 7 4 11 6 14 -2 16 -4
~ини> 1 2 7 -3 8 -2 9 -2 11 -3 12 -4 13 -4 14 -2 15 4 16 19
~ину> 3 24 10 -12 16 -3
~иньк 13 4
~иняю 10 2 13 -2 16 6
~иняє 1 3 6 -8 12 11 14 -2
~ині> 3 -3 5 -2 7 2 10 3
~ипит 12 5
~ири> 1 2
~иру> 0 13 1 -3 6 10 7 -2 8 -2 9 -7 12 -5 14 2 16 -3
~ись> 3 4 4 17 12 -6 14 -2 16 -4
~ита> 2 -2
~ите> 6 -2 12 14 16 -4
~ити> 5 2 7 -3 8 4 10 3 11 2 12 -3 14 -2 16 -2
~итка 4 -4 12 13 16 -2
~ить> 2 9 5 -5 7 3 8 -2 10 -3 11 2 13 3 15 -2 16 -5
~итьс 3 -2 10 6 11 6 14 -2 16 -2
~иті> 1 4
~капа 7 2
~кач> 8 10 16 -2
~кают 7 -2 8 -2 12 -10 13 -2 15 27 16 -4
~кає> 3 5 5 -2 7 5 8 2 15 -2
~каєт 6 9 9 2 11 3 12 -6
~квар 0 11 6 14 7 -3 8 -2 9 -5 12 -9 16 -3
~кии> 7 3 16 5
~кло> 4 10 6 -2 12 -2 14 2 16 -2
~ключ 7 -2 8 -2 12 -2 13 12 14 -2 16 3
~кнен 10 9 16 -2
~кови 5 4 7 5 16 -2
~коли 3 -2 7 5 8 5 9 -2 10 2 11 -3 12 -4 13 -4 14 -4 15 -2 16 15
~кона 12 -2 14 8
~коні 1 3 4 -2 12 4
~кори 5 2 7 -3 8 10 14 -2 16 -2
~коте 9 17 12 -2 16 -5
~кою> 3 3 5 3 7 -3 10 -2
~кран 5 5 7 4 16 -2
~крив 3 2 5 2 10 -2 12 3
~крин 13 4
~крип 12 12 15 -4
~крит 5 3 7 -3
~крич 3 4 10 -2 13 -2 15 10 16 -2
~ктро 2 3 5 -2 8 4 16 -2
~кухн 4 -2 7 2 12 2
~кую> 8 -2 9 -2 12 -5 13 -3 14 -2 15 -2 16 21
~кімн 5 10 6 -3 7 -2 12 3
~лама 6 7 11 2 12 3 14 -3 16 -4
~ламп 8 23 9 -2 10 -5 12 -2 16 -4
~лась 4 2 7 6 8 2 11 3 12 3 13 -2 14 -2 16 -5
~ледь 9 3
~лежи 2 23 7 -2 8 -5 12 -2 13 -2 16 -5
~лект 2 3 5 -2 8 11 16 -6
~ленн 8 2 9 12 14 -2 16 -2
~лено 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 19
~лива 2 3 5 2 7 -4 11 3
~лила 4 3
~лита 2 -2
~лити 4 15 11 3 12 -8 14 -2 16 -2
~литк 4 -4 12 14 16 -2
~лить 1 2
~литі 1 4
~лка> 4 -2 10 3 11 3
~лкон 1 2 12 3 14 5 16 -2
~лодн 7 10 16 -2
~лопн 3 4 5 3 7 -3
~льни 8 4 11 6 16 -3
~льно 1 3 11 -2 12 2
~льні 11 5
~люч> 12 -2 13 14 16 -3
~лять 12 7 15 -2
~ліза 13 -2 15 6
~ліфт 3 19 7 -3 9 -3 10 18 11 -2 12 -5 13 -3 14 -3 15 -3 16 -8
~лічи 2 2 8 5 16 -2
~мавс 7 3 10 3 12 -4 13 4
~мала 8 4 11 5 12 -4
~маши 1 4 7 -4 11 6 12 -2 13 -2 15 5 16 -2
~має> 3 -2 6 4 7 6 8 10 9 7 10 -5 12 -5 13 -4 14 -4 15 -3 16 -2
~мерд 10 -2 14 7
~миик 5 4 7 -4 11 2
~мика 2 5 6 7 7 -2 8 11 12 -6 13 -2 15 -2 16 -5
~мить 1 3 9 8 14 -2 15 -4
~мкне 10 9 16 -2
~мкну 9 7 12 -2 16 5
~мнат 5 10 6 -3 7 -2 12 3
~може 4 15 10 4 12 -6 14 -4 16 -3
~можу 3 5 5 3 7 -3
~можі 3 3 10 -2 16 7
~мок> 3 2 6 5 12 -4 13 8 14 -2 16 -2
~мом> 2 5
~мофо 13 7
~мпа> 8 15 10 -5 12 -2 16 -2
~мітт 1 2 12 -2 14 15 16 -4
~над> 4 6
~налі 13 -2 15 6
~нами 1 2 12 -2 15 3
~нас> 3 8 5 3 10 -4 16 -2
~нема 7 7 8 6 9 9 10 -2 11 -2 12 -4 13 -3 14 -3 15 -2
~нені 14 10 16 -3
~непр 7 5 14 5
~нии> 7 2 8 -2 10 6 12 -4 13 14 14 2 15 -2 16 -9
~ник> 7 -2 8 6 9 -2 11 4 12 -4 13 15 14 -2 16 -10
~нить 13 10 16 -3
~них> 6 -2 13 2 14 2
~нку> 7 -2 12 -2 15 15 16 -3
~ння> 2 6 5 -2 7 -2 9 10 12 -3 13 -2 14 2 15 -2 16 -4
~нні> 5 -8 7 10 12 2
~нніи 8 2 12 5 16 -3
~нок> 7 -2 13 6 16 2
~ночі 1 -3 7 -2 8 2 12 -5 13 -2 15 20 16 -3
~ною> 5 6 7 -6
~нула 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~нуло 1 2 10 2
~няют 10 2 13 -2 16 6
~няєт 6 -8 12 13
~ніи> 8 2 10 2 12 5 16 -3
~ніта 7 9 16 -3
~ніть 3 8 7 -2 8 -2 9 -2 10 -5 12 -8 13 21 14 -3 15 -2
~обак 3 3 7 -2 8 -2 9 -2 10 -3 12 -2 13 -2 14 -2 15 12 16 4
~обри 2 2
~ова> 12 4
~овер 1 4 3 3 4 7 7 -2 9 -2 10 8 12 -4 13 2 14 -3 15 -2 16 -9
~овин 5 3 7 2 8 -2 9 -2 12 -4 13 -3 14 -2 15 -2 16 17
~овка 11 3
~овод 14 3
~овід 1 3 14 -2 16 3
~оган 0 14 5 -2 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~ого> 3 -4 8 -2 9 -2 10 6 12 -3 13 -2 14 -3 16 15
~ода> 5 4 7 9 12 -2 16 -3
~одах 7 -2 8 -2 12 2 13 -2 14 17 15 -2 16 -4
~оди> 7 13 8 -2 9 8 12 -3 13 -2 14 -2 16 -6
~одил 11 7
~один 3 24 10 -12 16 -3
~одит 5 -9 7 11 10 5 14 -2
~одом 4 2
~оду> 7 5 8 2 9 -6 11 2 12 -2
~одят 10 5 12 7 14 -2 16 -3
~оже> 4 15 10 4 12 -6 14 -4 16 -3
~ожеж 1 -8 16 16
~ожу> 3 4 5 3 7 -3
~ожіт 3 3 10 -2 16 7
~озет 2 7 8 4 12 -2 16 -2
~оиле 9 3
~оли> 3 -2 7 5 8 5 9 -2 10 2 11 -3 12 -4 13 -4 14 -4 15 -2 16 15
~олод 7 9 11 6 12 -2 16 -3
~омож 3 3 10 -2 16 7
~омоф 13 7
~ому> 3 -3 4 9 8 2 10 5 12 -2 16 -4
~она> 1 3 12 -2 14 6 16 -2
~онит 13 10 16 -3
~оні> 1 3 4 -2 12 4
~опал 7 -2 9 13 12 -3 14 7 15 -2 16 -4
~опну 3 4 5 3 7 -3
~опом 3 3 10 -2 16 7
~ора> 9 2
~ори> 3 3 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 18
~орид 5 2 7 -3 8 10 14 -2 16 -2
~орит 8 3 11 6 14 -2
~орі> 1 -2 2 -2 5 6 7 -5 8 7 9 -3 10 -2 11 -2 12 16 13 8 15 -3 16 -12
~оріл 1 6 8 12 11 -3 12 -2 14 -3 16 -3
~осто 7 -2 12 -3 13 -2 14 -2 16 14
~ось> 1 4 2 2 3 3 4 6 7 -2 8 -2 9 -2 10 -2 12 -4 13 -2 14 12 15 -2 16 -6
~отел 9 17 12 -2 16 -5
~оти> 2 6 8 -3
~отік 5 9 7 2 12 -3 16 -2
~офар 12 19 13 -2 15 -2 16 -5
~офон 13 7
~охи> 12 3 13 5 16 -2
~очі> 1 -3 7 -2 8 2 12 -5 13 -2 15 20 16 -3
~ошто 13 4
~оіть 5 -8 7 10 10 3
~пада 3 -2 8 9 10 4 12 -3 16 -3
~пала 2 7 4 -2 8 -3 12 4 16 -2
~пале 7 -2 8 -2 9 12 12 6 13 -2 14 -2 15 -2 16 -5
~парк 7 -2 8 -2 9 -2 12 2 13 -3 16 15
~пах> 7 4 14 4
~пахн 0 2
~пає> 2 2
~пере 2 15 5 3 7 -6 8 3 9 -3 10 -2 11 -2 12 -5 13 -4 14 4 15 -2
~пить 12 5
~плав 2 2 5 4
~плит 1 2 4 -2 8 -2 11 3 12 8 16 -3
~плят 12 8 15 -4
~пове 1 4 3 3 4 7 7 -2 9 -2 10 8 12 -4 13 2 14 -3 15 -2 16 -9
~повн 7 -2 14 10 16 -3
~пові 10 2
~пога 0 14 5 -2 7 5 9 -8 11 5 12 -2 13 -2 16 -4
~поже 1 -8 16 16
~помо 3 3 10 -2 16 7
~пофа 12 19 13 -2 15 -2 16 -5
~пошт 13 4
~прал 1 2 7 -3 11 8 16 -2
~прац 9 2 10 3 16 -2
~приб 6 -2 14 12 16 -3
~пров 1 3 2 -3 4 3 14 2
~прос 12 -3 13 18 16 -7
~прот 5 9 7 2 12 -3 16 -2
~під> 5 14 7 -10 12 -2 15 2
~підв 12 5 13 -2 14 5 16 -3
~підл 5 2 12 4
~підт 5 -2 7 4
~піді 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~післ 7 -2 12 -2 13 -2 16 14
~раді 9 3
~рако 5 4 7 5 16 -2
~раль 1 3 7 -4 11 7
~ран> 5 2 7 5 16 -2
~рана 5 3 7 -2
~рацю 9 2 10 3 16 -2
~рвав 4 4 12 -2
~рвал 5 8 7 -6
~рдит 10 -2 14 7
~реба 8 5 12 10 13 -2 16 -4
~рево 12 3
~реві 16 2
~реди 3 -3 10 3
~реи> 6 -2 14 2
~рекр 5 3 7 -4
~рея> 9 7 15 -3
~реі> 9 5
~рива 3 2 5 2 10 -2 12 3
~ридо 5 2 7 -3 8 10 14 -2 16 -2
~рии> 2 2
~рила 12 12 16 -4
~рима 6 6 12 -7 13 -2 14 -2 15 12 16 -2
~ринь 13 4
~рити 5 3 7 -3
~рить 8 3 11 6 14 -2
~рка> 1 -7 6 -7 11 13 12 8
~рово 14 3
~розе 2 7 8 4 12 -2 16 -2
~рост 12 -3 13 18 16 -7
~роти 2 6 8 -3
~роті 5 9 7 2 12 -3 16 -2
~рохи 12 3 13 5 16 -2
~рсі> 1 4 4 9 8 3 12 -2 16 -6
~ртир 0 11 6 14 7 -3 8 -2 9 -5 12 -9 16 -3
~руба 7 3
~руби 5 4 7 12 12 -2 14 -2 16 -5
~румо 2 5
~рху> 3 -2 5 2 7 -2 8 -2 9 -2 10 3 12 -3 13 -3 14 -3 15 23 16 -8
~ряг> 3 2
~рях> 12 -7 13 23 14 -2 15 -2 16 -5
~ріла 1 3 8 13 11 -3 12 -2 16 -3
~рісн 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~ріщи 1 -2 4 3 12 3
~ріє> 4 -2 7 -2 9 -2 11 2 12 22 13 -2 14 -4 16 -5
~світ 1 -3 8 15 9 -2 10 3 12 -2 13 -2 14 -2 16 -3
~сере 3 -3 10 3
~силь 5 2
~скло 4 10 6 -2 12 -2 14 2 16 -2
~скри 12 12 13 3 15 -4 16 -2
~сля> 7 -2 12 -2 13 -2 16 14
~смер 10 -2 14 7
~сміт 1 3 7 6 8 -2 9 -2 12 -3 13 -2 14 13 16 -6
~снул 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~соба 3 3 7 -2 8 -2 9 -2 10 -3 12 -2 13 -2 14 -2 15 12 16 4
~спал 2 2
~стел 4 2 7 -2 8 -2 9 -2 12 17 13 -2 14 2 15 -2 16 -6
~стоя 9 2
~стоі 5 -7 7 8 8 -2 10 2 12 -2 13 -2 14 -2 16 12
~стру 2 5
~стря 3 8 16 -2
~стін 2 3 4 10 7 -3 8 -5 9 -3 10 -2 11 -2 12 8 13 -4 14 13 15 -3 16 -9
~сусі 1 4 14 -2 15 7 16 -3
~сход 5 -6 7 6 8 -2 10 3 12 2 13 -2 14 13 15 -2 16 -4
~сіди 15 8 16 -2
~сіді 15 2
~таре 1 -3 9 10 13 4 15 -3
~тел> 9 18 12 -2 13 -2 16 -5
~теля 2 -4 4 4 7 -2 12 20 13 -2 14 -2 16 -6
~телі 2 2 14 4
~тепл 9 3
~терм 9 5 13 -2 16 8
~тече 5 6 11 3
~тижд 9 14 12 -2 16 -4
~тири 1 2
~тиру 0 13 1 -3 6 10 7 -2 8 -2 9 -7 12 -5 14 2 16 -3
~тить 3 -2 10 7 11 7 14 -2 16 -2
~тка> 2 4 4 -4 7 -2 8 3 12 10 14 -2 16 -3
~тки> 2 2
~тку> 2 2 12 10 16 -3
~тла> 0 15 7 -2 8 7 9 -8 12 -2 16 -3
~тло> 1 -3 3 3 8 7 10 -3
~тому 4 10 10 3 12 -3 16 -3
~тось 3 6
~тоіт 5 -8 7 10 10 3
~треб 8 5 12 10 13 -2 16 -4
~трет 8 3
~трим 6 7
~трох 12 3 13 5 16 -2
~труб 5 5 7 13 8 -2 9 -2 12 -2 13 -2 14 -2 16 -5
~трум 2 5
~тряг 3 8 16 -2
~тріс 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~тріщ 1 -2 4 3 12 3
~ття> 12 -2 14 15 16 -4
~ттєп 1 3 14 2
~тука 3 5 7 -2 10 -2 12 -3 15 11 16 -3
~тчик 1 -3 8 3 13 4
~ться 7 -2 8 -2 9 2 10 2 11 3 13 5 14 -3 16 -3
~тягн 1 -3 3 9 10 -4 11 6 14 2 16 -3
~тєпр 1 3 14 2
~тіка 5 -2 7 6
~тіна 4 14 7 -2 8 -2 9 -2 12 14 13 -2 14 -6 15 -2 16 -6
~тіни 2 4 7 -2 8 -4 12 -9 13 -2 14 22 16 -5
~уба> 7 3
~уби> 5 4 7 12 12 -2 14 -2 16 -5
~увач 5 2 7 2
~уде> 8 6 10 3 11 2 12 -2 16 -3
~уже> 3 22 10 -10 12 -4 15 3 16 -3
~ула> 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~уло> 1 2 10 2
~умом 2 5
~уніт 7 9 16 -3
~уся> 10 6 14 -2
~усід 1 4 14 -2 15 7 16 -3
~уть> 0 11 5 -2 7 19 8 -3 9 -7 10 -2 11 -2 12 -5 13 -3 14 4 15 -2 16 -3
~ухні 4 -2 7 2 12 2
~фарб 12 20 13 -2 14 -2 15 -2 16 -5
~фон> 13 7
~фта> 3 35 7 -2 8 5 9 -2 10 -17 12 -4 13 -2 14 -2 15 -3 16 -5
~фті> 3 3 8 -2 10 4 16 -2
~хили 4 2 12 4
~хне> 0 2
~хні> 4 -2 7 2 12 2
~ховк 11 3
~хода 3 -2 7 -3 8 -3 10 3 12 2 13 -2 14 15 15 -2 16 -4
~ходи 5 -9 7 11 10 7 14 -2
~ходо 4 2
~холо 7 9 11 6 12 -2 16 -3
~хто> 7 -2 12 -2 13 -2 14 2 16 11
~хтос 3 6
~хідн 7 -2 12 6 15 10 16 -4
~цює> 9 2 10 4 16 -2
~ція> 13 -2 15 6
~чик> 1 -3 8 2 13 4
~чиль 2 2 8 5 16 -2
~чиня 1 2 6 -6 12 8 14 -3 16 4
~чить 3 6 13 -2 15 4
~чка> 8 9 11 4 12 -2 16 -3
~шина 1 2 7 -4 11 9
~шов> 1 6 11 -5 12 -2 14 -2 16 11
~шост 3 6 7 -2 8 -2 9 -2 12 -3 13 -2 14 -2 16 12
~штов 13 4
~щито 2 4 5 -2
~щить 1 -4 4 3 13 4
~щось 1 4 2 2 7 -2 8 -2 12 -3 13 -2 14 15 16 -5
~ьки> 4 3 6 2 12 -5 13 4
~ьник 8 4 11 6 16 -3
~ьно> 5 2 12 2
~ьні> 11 5
~ься> 7 -2 8 -2 9 2 10 2 11 3 13 5 14 -3 16 -3
~ють> 3 -2 4 -2 5 2 7 -4 8 -4 9 -2 10 -2 11 -2 12 -8 13 -5 14 3 15 39 16 -11
~ютьс 13 7 14 -2 15 -2 16 2
~якую 8 -2 9 -2 12 -5 13 -3 14 -2 15 -2 16 21
~ять> 3 -2 8 -2 10 3 12 10 13 -2 14 4 15 -3 16 -4
~яють 10 2 13 -2 16 6
~яєть 6 -8 12 13
~єпро 1 3 14 2
~єтьс 5 3 8 -2 9 5 12 2 13 2 14 -2 16 -4
~ідва 12 5 13 -2 14 5 16 -3
~іде> 3 2 10 4
~іди> 15 8 16 -2
~ідкр 3 3 10 -2
~ідло 5 2 12 4
~ідни 6 -2 13 2 14 2
~ідні 7 -2 8 -2 12 8 13 -3 14 -3 15 11 16 -4
~ідпа 4 -2 12 5
~ідра 5 27 7 -2 12 -7 13 -2 14 -2 16 -6
~ідті 5 -2 7 3
~ідчи 1 3 12 3 14 -2
~ідів 15 2
~ідіз 6 7 7 -2 8 -2 12 7 13 -2 14 2 16 -3
~ізац 13 -2 15 6
~ізду 8 -2 12 12 14 -3 16 -2
~ізді 1 2 6 5 13 -2 14 5 16 -2
~ікає 5 -2 7 6
~ікна 1 3 12 2 15 3
~іла> 1 -3 8 12 12 -2 13 3 16 -3
~ілас 1 4 11 -3 12 6 16 -2
~іля> 6 -2 7 -2 8 7 10 -4 12 8 16 -3
~імна 5 10 6 -3 7 -2 12 3
~іни> 2 4 7 -2 8 -4 12 -9 13 -2 14 22 16 -4
~іні> 3 23 10 -12 12 3 14 -2 16 -3
~ірва 4 3 5 5 6 2 7 -5 12 -3 16 2
~іскр 11 3
~ісля 7 -2 12 -2 13 -2 16 14
~існу 7 22 8 -2 11 -2 13 -2 14 -2 16 -6
~ітаз 7 9 16 -3
~ітло 1 -3 3 3 8 7 10 -3
~іття 12 -2 14 15 16 -4
~іттє 1 3 14 2
~іть> 3 7 5 -6 6 -3 7 3 8 -3 9 -3 10 -3 11 -2 12 -8 13 16 14 9 15 -3
~іфт> 3 -6 7 -3 8 -3 9 -2 10 39 11 -2 12 -3 13 -3 14 -4 15 -2 16 -6
~іфта 3 35 7 -2 8 5 9 -2 10 -17 12 -4 13 -2 14 -2 15 -3 16 -5
~іфті 3 3 8 -2 10 4 16 -2
~ічил 2 2 8 5 16 -2
~іщит 1 -2 4 4
`;
