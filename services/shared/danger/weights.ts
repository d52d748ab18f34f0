/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -4 1 -2 2 42 3 -3 4 -3 5 -2 7 -8 8 -3 9 -3 10 3 11 2 12 -3 14 -3 15 -2 16 -3 17 -3 18 -2
!electricity+above 6 6 10 -3
!electricity+ajar 2 2 8 -2 10 -4 16 5
!electricity+appliance 2 -3 9 -4 11 6 13 8 18 -2
!electricity+bare 2 5 10 -8 14 6
!electricity+basin 2 5 9 -2
!electricity+beating 2 6 11 -2 13 2 18 -2
!electricity+blocked 2 6 10 -2 13 -2
!electricity+broken 1 -3 2 4 10 2 14 3
!electricity+burn 1 -5 2 6
!electricity+burnt 1 -3 2 11
!electricity+burst 2 -2 13 3
!electricity+cabin 2 5 12 -4
!electricity+ceiling 1 4 2 7 6 3 7 -7 10 -4 14 3 18 -2
!electricity+cellar 2 2 6 -3 7 -6 9 -7 10 -2 18 19
!electricity+close 2 2
!electricity+cold 2 -5 9 -4 11 11
!electricity+denied 2 -3 13 6
!electricity+door 1 6 7 -2 14 -2
!electricity+drip 2 7 9 -2 10 -2
!electricity+entrance 10 2
!electricity+fall 2 9 6 -4 10 -4 11 -2 13 4 15 5
!electricity+fallen 2 -4 4 -2 9 -4 10 5 11 7
!electricity+fire 1 -2 2 -7 10 7 13 5 14 2 18 -3
!electricity+fitting 1 6 2 -3 10 -2 14 3
!electricity+flood 2 5 7 -2
!electricity+floor 7 -2 9 -2 16 6
!electricity+flow 1 4 2 14 7 -6 10 -4 15 -4
!electricity+furniture 1 -6 2 6
!electricity+gas 0 -2 2 -5 9 -4 11 7 13 6 14 4 18 -2
!electricity+gush 7 -3 10 6 18 -2
!electricity+heater 11 6
!electricity+help 2 -3 9 -8 11 6 15 5 18 5
!electricity+hold 2 3
!electricity+hot 1 6 9 -4 11 5
!electricity+inside 2 -2 7 -2 9 -2 16 6
!electricity+key 2 8
!electricity+lamp 1 2 2 7 7 -5 9 -2 11 3 18 -2
!electricity+leave 2 3 10 -2
!electricity+lift 2 5 12 -4
!electricity+lightning 2 6
!electricity+little 2 -3 10 7
!electricity+loose 4 -2 6 7 10 5 14 -5 16 -2
!electricity+lying 2 11 10 -2 16 -2
!electricity+meter 2 -7 7 -5 9 8 10 -3 11 -2 14 5 18 12
!electricity+move 2 2 13 -2
!electricity+much 2 4 13 -2 14 -2
!electricity+noise 2 -11 10 13 17 -2
!electricity+old 2 -6 10 -2 14 3 16 6
!electricity+open 2 10 9 -3 10 -7 14 -2 16 4
!electricity+paper 1 -2 2 -9 10 6 13 7 14 2 18 -4
!electricity+past 2 -6 4 -2 9 3 10 7 11 5 18 -4
!electricity+person 2 8 4 -2 10 4 11 4 14 -2 16 -2 18 -4
!electricity+pest 2 2
!electricity+pipe 0 -2 2 -3 9 -4 11 11
!electricity+power 2 5 9 -5 11 6 14 -2
!electricity+railing 9 -4 11 6
!electricity+ringing 2 -2 10 4
!electricity+room 2 3 6 2 10 -3
!electricity+routine 2 -6 9 -4 10 10 11 6 14 2 18 -3
!electricity+sewage 2 -2 7 -2 9 -2 16 6
!electricity+shock 2 18 9 -3 10 -2 11 -2 18 -2
!electricity+smell 1 -4 2 13 7 -2 10 -5
!electricity+smoke 1 3 10 -2
!electricity+socket 1 -5 2 21 9 -2 10 -4 11 -2
!electricity+spark 1 2 2 11 6 2 7 -2 12 -2 13 3 14 -2 16 -2 18 -2
!electricity+squeak 2 2
!electricity+street 2 12 9 6 10 -8 18 -4
!electricity+stuck 2 6 7 -3 14 -2
!electricity+supposed 2 4 15 -2
!electricity+touch 2 3 10 -2
!electricity+trapped 2 -5 10 7 18 -2
!electricity+tree 2 2 9 6 14 -2 18 -4
!electricity+wall 2 17 10 -6 14 -5
!electricity+water 0 -2 2 5 7 -9 10 3 11 3 14 2 18 7
!electricity+way 2 4 4 -2 10 8 16 -2 18 -2
!electricity+we 7 -3 9 -3 10 3 14 3 15 -2 16 3
!electricity+wet 2 3
!electricity+wire 2 13 4 -2 14 -2
!electricity+work 2 -3 4 -2 10 6
!electricity:0 0 -3 1 -7 2 27 6 -2 9 -5 10 -4 11 3 14 4 16 -2 18 -3
!electricity:1 0 -3 1 2 2 6 4 -2 7 -11 9 2 10 3 11 4 18 6
!electricity:2 2 15 3 -2 4 -2 8 -2 10 5 14 -3 17 -2
!electricity:3 1 -3 2 32 9 -4 10 -3 11 -4 14 -2 15 -2 18 -3
!electricity:4 0 -2 1 2 2 18 3 -2 4 -2 5 -2 6 2 7 -3 8 -2 9 -2 11 3 12 -3 13 3 14 -3 16 -3 17 -2 18 -3
!entrance 0 -3 1 -4 2 -2 3 2 4 -3 5 -6 6 -4 7 -4 8 18 9 -2 11 -3 13 -2 14 10 15 -8 16 6 17 -2 18 5
!entrance+above 8 -2 14 5
!entrance+ajar 2 2 8 6 10 -2 14 2 15 -3 18 5
!entrance+appliance 8 -4 13 6
!entrance+basin 8 -5 16 6
!entrance+blocked 8 7
!entrance+broken 3 -2 6 -2 8 3 9 -2 14 6 15 -2 16 11 17 -2 18 -3
!entrance+cellar 5 3 8 -7 14 11 18 -5
!entrance+close 8 -4 10 4 14 -2 16 4
!entrance+cold 8 -6 14 6
!entrance+dirt 8 -7 16 9
!entrance+door 1 -2 8 4 10 -3 12 3 14 9 15 -3 17 -3 18 3
!entrance+entrance 3 4 6 -2 7 -2 8 11 9 -2 14 -2 15 -2 16 8 18 -3
!entrance+fall 10 4 14 -3
!entrance+fire 8 7 14 -3
!entrance+fitting 14 9 18 -3
!entrance+furniture 8 -2 14 -7 16 12
!entrance+gas 8 -6 14 -2 16 3 17 6
!entrance+heater 8 -6 17 6
!entrance+help 8 2 14 3 18 -4
!entrance+intruder 3 10 5 -2 8 11 14 -8 15 -7 16 -5 17 -2 18 13
!entrance+key 8 -10 9 4 14 -2 15 -4 16 2 18 15
!entrance+lamp 8 -2 10 11 16 -2
!entrance+lift 8 -2 12 13 14 -8
!entrance+lock 5 -4 8 11 10 -3 15 -6 18 10
!entrance+loose 6 6 16 -4
!entrance+lying 8 -3 14 -4 16 12
!entrance+masonry 6 -4 8 13 14 -5 16 -2
!entrance+much 9 5 10 2 18 -5
!entrance+news 8 2 14 2
!entrance+nobody 8 2
!entrance+noise 8 -5 14 2 16 -3 17 7
!entrance+not-close 1 -2 5 -3 8 14 10 -2 12 3 14 4 16 -2 18 -4
!entrance+not-hold 8 5
!entrance+not-leave 5 -3 8 3 14 -6 16 5 18 3
!entrance+not-open 16 6
!entrance+not-work 14 8
!entrance+old 8 -2 16 4
!entrance+open 8 9 14 -5
!entrance+paper 8 -3 14 6 16 3 18 -5
!entrance+past 14 -4 18 7
!entrance+person 8 -4 14 12 18 -3
!entrance+room 5 -4 8 7 14 13 17 2 18 -5
!entrance+routine 8 -3 14 8 16 -2
!entrance+socket 2 2 8 -2 10 3
!entrance+street 14 -4 18 7
!entrance+stuck 8 -2 14 7
!entrance+surface 8 -2 16 4
!entrance+threat 8 -2 14 8 18 -5
!entrance+tobacco 8 -2 16 4
!entrance+tree 6 5 14 5 16 -4 18 -3
!entrance+vehicle 5 -2 8 -9 15 -8 16 8 18 17
!entrance+water 8 -6 9 7 14 5 18 -3
!entrance+way 2 3 5 -2 10 -2 14 6 17 -2 18 2
!entrance+we 8 2 14 7 18 -4
!entrance+weapon 3 2
!entrance+wire 2 6 8 -2 10 -2
!entrance+work 8 2 14 3 16 -4
!entrance:0 3 -2 4 -2 8 30 9 -2 14 -13 15 -2 16 -3 17 6 18 -2
!entrance:1 0 -2 1 -3 4 -2 5 -4 6 -2 7 -2 8 11 10 -3 12 -2 13 -2 14 6 15 -10 16 -3 17 -3 18 21
!entrance:2 8 15 10 -4 14 -4 16 -2
!entrance:3 0 -2 1 -2 2 -2 3 7 4 -2 5 -2 6 -2 7 -2 8 2 9 -2 10 4 12 -2 13 -2 14 3 15 -3 16 14 17 -2 18 -5
!entrance:4 1 -2 3 -2 5 -4 7 -2 8 14 9 -2 10 -2 12 4 13 3 14 7 16 -2 18 -6
!falling 1 -2 3 -4 4 -4 5 -3 6 21 9 -3 10 -4 11 -2 12 -2 14 4 15 -3 16 9 17 -3
!falling+above 2 -2 3 -3 5 -2 6 9 10 -3 13 -2 14 -8 16 5 18 9
!falling+appliance 6 -4 13 11 14 -3
!falling+basin 7 8 9 -7
!falling+beating 3 -3 6 4 12 -2 14 -3 16 9
!falling+blocked 6 -2 9 5 14 -2
!falling+body 6 5 14 -2
!falling+broken 3 -2 4 -2 6 12 8 6 9 -2 14 -10 16 6
!falling+burst 7 -4 14 6
!falling+cabin 5 -2 6 -2 14 9 16 -2
!falling+caving 6 12 14 2 16 -4 18 -2
!falling+ceiling 1 2 6 8 7 11 9 -2 10 -2 14 -19 16 4
!falling+cellar 2 5 6 4 14 -2 16 -5
!falling+close 6 -5 14 9 16 -5
!falling+collapse 4 -2 16 6
!falling+crack 2 -2 6 2 12 -2 14 9 16 -3
!falling+dirt 6 4 8 -2 14 -8 16 8 18 3
!falling+door 6 6 8 -3 16 3
!falling+drip 7 3
!falling+entrance 6 10 8 12 14 -8 16 -9
!falling+fall 4 -2 5 -2 6 11 14 2 16 -6 18 3
!falling+fire 14 -5 16 6
!falling+fitting 14 4
!falling+flood 6 -2 14 -5 16 7
!falling+floor 1 5 6 -4 7 2 16 -4
!falling+flow 2 2
!falling+food 6 5 14 -3
!falling+gas 0 5 6 -5 14 4 18 -2
!falling+gush 7 6 9 -6
!falling+heater 11 7 14 -5
!falling+hedge 14 -3 16 6
!falling+help 4 -2 6 3 14 -5 16 3 18 4
!falling+hot 11 7 14 -5
!falling+ice 6 13 13 6 14 -3 16 -3 18 -2
!falling+injured 6 -5 18 5
!falling+inside 6 4
!falling+lamp 6 -2 10 3 13 2
!falling+lift 5 -2 6 -8 12 8 14 7 16 -2 18 -2
!falling+little 6 -9 14 13
!falling+lock 6 8 14 -7
!falling+loose 6 10 9 -2 10 -2 12 -2 13 -2 14 2 16 4 18 -2
!falling+lying 3 -5 4 -2 6 9 14 8 16 -3 18 -5
!falling+masonry 6 2 8 4 14 10 18 -2
!falling+move 0 6 14 -7
!falling+much 3 2 6 8 7 5 9 -5 12 -2 14 -4 16 3 18 -4
!falling+nobody 6 -3 16 2
!falling+noise 3 3 5 -2 6 -2 7 4 9 -5 14 8 16 -2 17 -2 18 -3
!falling+not-stop 6 -2 7 6 9 -2
!falling+not-work 6 3 18 5
!falling+open 6 -3 8 2 14 4
!falling+paper 6 -5 7 -4 14 10 16 6 18 -3
!falling+past 6 5 14 -5
!falling+person 0 2 2 4 3 -2 4 -3 6 -6 13 2 14 7 16 -4 18 5
!falling+pest 3 -3 16 6
!falling+piece 0 3 6 8 7 -3 14 -2
!falling+pipe 0 5 6 -3 16 -2
!falling+power 2 3 14 -2
!falling+railing 6 17 16 -4 18 -2
!falling+room 1 4 7 -4 14 11 16 -6
!falling+routine 3 -3 6 -4 7 -2 9 8 14 2 16 4 18 -2
!falling+smoke 1 6 6 -4 16 -2
!falling+soon 6 2 7 -2 9 4 14 3 18 -3
!falling+spark 2 -6 6 9 14 -2
!falling+squeak 6 5 14 -5
!falling+street 0 4 6 2 7 -3 13 2 16 -4
!falling+stuck 2 3
!falling+supposed 6 -4 16 5
!falling+surface 6 -3 7 12 14 -7
!falling+threat 3 -5 6 4 16 5 18 -3
!falling+tobacco 6 -2 14 9 16 -7
!falling+tree 3 2 6 9 7 2 9 -4 14 -6 16 7 18 -4
!falling+vehicle 6 4 13 5 14 -9 18 3
!falling+wall 2 4 3 -2 6 2
!falling+water 6 -5 7 21 14 -13
!falling+way 2 2 4 -2 6 11 14 -2 16 3 18 -2
!falling+we 3 -6 6 -4 12 2 14 -3 16 10 18 6
!falling+weapon 3 5 6 -7 16 8 18 -4
!falling+wire 2 15 10 -6 14 -4 16 -2
!falling+work 9 5 16 -5
!falling:0 0 3 4 -2 5 -2 6 11 7 2 9 -3 10 -2 12 2 16 -8 17 -2 18 7
!falling:1 2 -3 6 12 9 -2 10 -3 12 -2 13 -3 14 5 16 7 18 -3
!falling:2 2 4 3 -3 4 -3 5 -2 6 12 8 3 9 -4 10 -2 12 -3 14 -2 16 -3 17 -2 18 3
!falling:3 6 11 14 -9
!falling:4 6 17 14 2 16 -4 18 -2
!falling:5 1 -2 2 -2 6 22 8 -2 13 9 14 -4 15 -2 16 -5 18 -3
!falling:6 6 21 14 2 16 -7 18 -3
!falling:7 0 -2 6 5 7 -2 9 5 14 5 18 -4
!fire 0 -2 1 38 2 -5 3 -3 4 -2 5 -4 6 -5 7 -5 8 -2 9 -4 10 -2 11 -3 12 -2 13 -2 14 -2 16 2 17 -4 18 8
!fire+above 9 -2 13 4 14 2 16 9 18 -7
!fire+acute 1 -3 4 4 10 4 18 -4
!fire+alarm 0 2 1 9 15 2 17 -2 18 -2
!fire+appliance 1 13 2 -3 13 3 16 -2 18 -3
!fire+battery 15 12 18 -4
!fire+beating 12 7 18 -2
!fire+blocked 1 -6 12 2 18 6
!fire+broken 1 -11 2 5 8 4 13 6 14 4 18 -4
!fire+burn 1 13 10 2 13 3 14 -2 15 -2 16 -4 18 -3
!fire+burnt 1 5 2 3 16 -3
!fire+cabin 1 6 12 -3
!fire+calling 17 5 18 -4
!fire+ceiling 1 13 2 -4 6 -4 9 -2 16 4 18 -4
!fire+cellar 1 21 2 -2 4 -2 16 -2 18 -5
!fire+cold 1 -3 11 8
!fire+collapse 1 3 16 -2
!fire+denied 1 -2 2 -3 13 6
!fire+dirt 1 17 16 -5 18 -3
!fire+door 1 16 15 -3 16 2 18 -5
!fire+drip 9 6 18 -6
!fire+entrance 1 3 8 6 14 -3 18 -3
!fire+fall 1 5 2 -3 13 6 16 -4 17 4 18 -5
!fire+fire 1 13 2 -4 3 -2 5 -2 6 -2 7 -3 9 -2 10 -2 15 -2 17 -2 18 9
!fire+fitting 1 10 16 -2 18 -2
!fire+flood 1 -8 7 -5 9 2 12 2 14 -4 15 3 16 3 18 8
!fire+floor 1 4 6 -4 12 10 16 -2 18 -4
!fire+flow 1 13 2 -6 13 -3
!fire+food 1 -6 13 8
!fire+furniture 2 5 16 -3
!fire+gas 1 -12 2 -3 11 2 13 10 14 2 18 2
!fire+heater 0 3 1 3 18 -3
!fire+hedge 1 10 16 -2 18 -2
!fire+help 10 -4 12 5 14 3
!fire+hot 1 2 2 -2
!fire+ill 0 4 1 -3
!fire+inside 9 4 18 -2
!fire+intruder 8 7 14 -3
!fire+key 10 -3 15 4
!fire+lamp 1 4 2 -4 10 2 15 2
!fire+leak 9 4 14 5 18 -8
!fire+leave 1 2
!fire+lift 1 7 12 5 18 -5
!fire+little 2 -4 10 4 11 2 14 -2 18 8
!fire+loose 1 5 6 -4 14 -2 16 4
!fire+lying 1 2 10 -2
!fire+meter 14 4
!fire+monoxide 0 4 1 -2
!fire+much 1 14 4 -2 9 2 15 2 16 -2 18 -7
!fire+news 1 6 18 -3
!fire+noWater 9 4
!fire+nobody 1 -13 14 4 16 7 18 5
!fire+noise 1 2 11 3 13 -4 17 -2 18 7
!fire+not-leave 1 5 18 -3
!fire+not-open 1 7 16 -3 18 -2
!fire+not-work 1 3 12 3 18 -2
!fire+old 1 10 18 -5
!fire+open 1 -2 16 19 18 -8
!fire+paper 1 -5 2 -2 13 4 14 2 16 3 18 4
!fire+past 1 -20 9 -3 10 2 12 5 14 18 15 2
!fire+person 1 11 4 2 5 -2 9 2 13 -3 14 -2 16 10 17 -3 18 -9
!fire+pipe 1 2 9 -3 14 6 18 -4
!fire+ringing 0 2 1 9 15 3 17 -2 18 -2
!fire+room 1 11 6 -3 14 -2 16 4 17 2 18 -2
!fire+routine 1 -12 2 -4 10 3 12 4 14 -2 17 2 18 11
!fire+safety 1 7 15 -2
!fire+shock 2 -3 13 6
!fire+smell 1 19 2 2 13 -6 15 -2 16 -5
!fire+smoke 1 10 4 -2 6 -2 10 -2 12 -2 13 -4 14 -2 15 -3 16 8 18 7
!fire+socket 1 -10 2 8 10 5
!fire+soon 1 2
!fire+spark 1 2
!fire+street 1 9 14 -4 16 6 18 -4
!fire+stuck 1 3 10 4 13 -5
!fire+supposed 0 2 1 -9 9 2 18 7
!fire+surface 1 3 9 -3 14 6 16 -3 18 -3
!fire+tobacco 1 -15 16 21 18 -2
!fire+tree 1 -4 10 4 14 -4 16 8
!fire+vehicle 1 2 9 2 14 -2 18 4
!fire+wall 14 11 16 -2 18 -4
!fire+way 1 6 6 -3 14 7 16 3 18 -6
!fire+we 1 7 4 4 5 -2 8 3 10 -4 11 4 12 4 13 -5 14 -6 16 2 17 -3
!fire+work 1 4 13 -4 15 5 18 -2
!fire:0 1 21 2 -6 3 -2 5 -3 6 -3 7 -4 9 -4 10 -3 11 -2 13 -2 15 -3 17 -3 18 12
!fire:1 0 -3 1 28 3 -2 4 -3 5 -3 6 -3 7 -3 8 -2 11 -2 12 -3 14 -4 15 -5 16 4 17 -2 18 4
!fire:2 1 10 2 4 16 -6
!fire:3 0 2 1 16 4 -3 7 -2 10 -3 12 4 14 3 16 -2 18 -7
!fire:4 0 3 1 13 4 -2 5 -2 7 -2 15 5 17 -2 18 -3
!gas 0 32 1 -4 2 -2 3 -2 4 -3 5 -2 6 -2 7 -4 8 -3 9 -4 10 -3 11 2 12 -2 14 -4 15 -3 18 5
!gas+alarm 0 6 1 -2 11 -4 17 4
!gas+appliance 9 -4 11 4 13 3
!gas+assault 0 -5 3 6
!gas+basin 0 -6 9 9
!gas+blocked 0 2
!gas+broken 0 8 7 -2 9 2 13 -4 18 -2
!gas+burnt 0 2
!gas+cabin 0 -5 16 6
!gas+calling 0 -6 17 6
!gas+ceiling 0 -6 16 4 17 4
!gas+cellar 0 7 16 7 18 -5
!gas+close 17 6
!gas+cold 0 -2 9 -4 11 7
!gas+dirt 16 5 18 -2
!gas+entrance 8 -6 17 6
!gas+fall 0 -3 13 -2 16 8
!gas+fallen 9 -4 11 7
!gas+fire 0 6 1 -5
!gas+fitting 0 4 14 -2
!gas+floor 0 -6 18 6
!gas+flow 0 3 9 -2 16 7 17 -2 18 -2
!gas+gas 0 10 7 -2 8 -2 9 -2 11 3 14 -2 17 2 18 5
!gas+heater 0 9 1 -2 8 -4 11 -18 17 2 18 20
!gas+hedge 16 -5 18 6
!gas+help 0 -5 9 -4 10 2 11 5 17 2 18 4
!gas+hiss 0 3
!gas+hold 0 8 18 -7
!gas+hot 9 -4 11 7
!gas+ill 0 13 1 -3 11 -4 16 2
!gas+lamp 0 2 10 3 18 -2
!gas+leak 0 16 11 -4 13 -5 18 -3
!gas+lift 0 -5 16 6
!gas+little 0 2
!gas+lying 0 2
!gas+meter 0 -3 10 2 16 4 17 2
!gas+monoxide 0 14 1 -2 15 -2 18 -2
!gas+much 0 4
!gas+news 0 3 18 -2
!gas+noise 8 -5 17 10 18 -6
!gas+not-close 0 -6 8 -5 17 5 18 6
!gas+not-stop 0 13 9 -3 13 -5 18 -2
!gas+not-work 0 -2 13 6
!gas+open 3 5 14 -2 18 -2
!gas+paper 0 -5 3 -3 13 4 16 -5 18 9
!gas+past 9 -4 11 5
!gas+person 0 5 1 -3 9 -4 11 5 16 -5 17 2 18 4
!gas+pipe 0 7 3 3 7 -2 9 -4 10 2 11 4 18 -4
!gas+power 0 -5 9 -4 11 6 13 5
!gas+railing 9 -4 11 7
!gas+ringing 0 10 1 -2 15 -2
!gas+rise 0 5 11 -2
!gas+room 0 -4 3 -4 8 -3 10 -2 11 5 13 2 14 -2 18 11
!gas+routine 0 -5 9 -4 10 2 11 5 16 6 17 2
!gas+smell 0 10 11 -2 13 2 16 -3
!gas+soon 0 -5 3 6
!gas+stop 0 -8 9 4 16 7 18 -2
!gas+street 0 4 16 3 18 -5
!gas+stuck 0 6 16 -6
!gas+sulphur 0 8 16 -6
!gas+supposed 0 6 1 -3
!gas+threat 3 -4 18 5
!gas+tree 16 -4 18 6
!gas+water 9 -4 11 6
!gas+way 0 5 3 3 16 -9 18 4
!gas+we 0 8 3 -3 9 2 16 2 17 2 18 -3
!gas+weapon 0 3 18 -2
!gas+wet 0 -5 16 9
!gas+work 0 -7 13 10
!gas:0 0 23 1 -2 9 2 10 -2 11 -3 13 3 16 -8 18 -2
!gas:1 0 19 5 -2 7 -3 8 -4 10 -2 13 -3 14 -3 15 -2 18 10
!gas:2 0 12 1 -2 4 -2 9 -6 11 3 15 -3 16 -2 17 5 18 4
!gas:3 0 17 7 -3 14 -2 18 -4
!gas:4 0 21 1 -4 11 -6 16 4 17 -2 18 -2
!gas:5 0 25 1 -4 11 -2 15 -3 17 -2 18 -3
!medical 1 -3 2 -5 3 -2 4 40 5 -2 6 -4 7 -3 8 -3 9 -3 10 -2 11 -2 12 -4 13 -2 14 -3 15 -3 17 -4 18 5
!medical+above 4 9 14 -7
!medical+acute 1 -3 4 18 14 -3 17 -2 18 2
!medical+appliance 4 -5 9 -4 11 7 13 5
!medical+assault 3 2
!medical+basin 9 8 18 -6
!medical+beating 3 10 4 -4 14 -2 17 -3
!medical+blocked 4 -7 18 11
!medical+body 4 6 14 -2
!medical+broken 4 -9 6 -2 11 4 14 8 16 9 18 -7
!medical+burn 10 5 18 -5
!medical+burst 18 2
!medical+calling 3 -2 4 5 5 7 12 -3 17 -3
!medical+ceiling 16 6 18 -2
!medical+cellar 1 2 3 -2 4 12 14 -2 16 -2 18 -4
!medical+close 9 6 18 -4
!medical+cold 9 -4 11 7
!medical+collapse 4 6 13 4 16 -2 18 -3
!medical+dirt 9 4 18 4
!medical+door 4 -2 13 4 15 4 16 5 18 -6
!medical+entrance 14 6 18 -5
!medical+fall 4 4 14 -5 16 -3 18 7
!medical+fallen 2 -3 4 12 9 -2 14 -2 16 -2 18 2
!medical+fire 1 -5 4 7
!medical+fitting 18 3
!medical+floor 14 6 18 -6
!medical+flow 4 9 17 -5 18 -2
!medical+food 4 7 18 -3
!medical+gas 9 -4 11 7
!medical+heater 0 11 4 -8 11 2 18 -5
!medical+hedge 4 -5 16 15 18 -7
!medical+help 0 -2 3 -2 4 7 5 5 9 -4 11 5 12 -3 14 -3 16 4 17 -2 18 -2
!medical+hold 4 -5 18 5
!medical+hot 9 -4 11 7
!medical+hotWater 9 9 18 -3
!medical+injured 3 4 4 -2 14 4 16 2 17 -3 18 6
!medical+key 15 6 18 -4
!medical+lamp 10 7 18 -5
!medical+lifeless 0 8 4 11 11 -3 16 -5
!medical+lift 4 -2 5 10 12 -5
!medical+loose 2 -4 4 -2 10 6
!medical+lying 4 10 14 -5 16 2
!medical+masonry 4 3 6 -2 14 -5 16 6
!medical+move 14 6 18 -6
!medical+much 3 4 4 10 10 3 14 6 16 -2 17 -4 18 -12
!medical+news 4 9 5 6 12 -3 17 -4 18 -5
!medical+noise 4 4 10 -2 17 4 18 -4
!medical+not-breathe 0 -2 1 11 4 6 16 2 18 -4
!medical+not-move 4 5 16 -2
!medical+not-rise 4 8 18 -3
!medical+not-work 4 4 16 -4
!medical+open 4 7 11 5 14 2 16 -2 18 -10
!medical+paper 4 -16 9 5 14 -2 16 5 18 13
!medical+past 0 -2 2 -3 4 -18 9 5 10 3 11 2 13 2 18 14
!medical+person 1 -4 2 -2 4 18 6 -2 9 -4 12 -2 17 -2
!medical+piece 4 -2 14 5
!medical+pipe 9 -4 11 7
!medical+power 9 -4 11 7
!medical+railing 9 -4 11 2 18 6
!medical+room 3 -3 4 19 5 -3 18 -4
!medical+routine 3 4 4 -8 9 -5 10 2 11 3 14 -2 15 2 18 8
!medical+safety 14 2
!medical+smell 4 -3 16 6
!medical+smoke 1 3 4 -2
!medical+squeak 14 6 18 -6
!medical+street 4 -6 9 -3 14 9 15 -2 18 10
!medical+stuck 1 6 4 -5 10 4 18 -4
!medical+supposed 4 -8 14 12 16 -3 18 4
!medical+surface 14 6 18 -6
!medical+tree 10 5 18 -4
!medical+vehicle 4 -8 9 -2 18 19
!medical+wall 4 6 5 -2 17 -2
!medical+water 9 -4 11 7
!medical+way 1 8 2 -3 4 6 6 -2 10 2 11 -4 14 -3 18 4
!medical+we 0 6 1 -5 3 -2 5 -2 9 8 18 -2
!medical+weapon 4 5 18 -4
!medical+wire 2 -5 4 -2 10 6
!medical+work 2 -4 4 -3 10 2 17 4 18 3
!medical:0 0 7 1 10 2 -2 3 -2 4 21 5 -2 6 -2 7 -2 9 -2 10 -3 11 -4 12 -2 14 -2 15 -2 16 -2 17 -2 18 -5
!medical:1 0 -2 1 -6 2 -2 3 -2 4 24 5 -2 6 -2 7 -2 8 -2 9 2 12 -2 13 -2 14 -4 17 -2 18 3
!medical:2 0 -2 1 -2 2 -4 3 -2 4 20 5 -2 9 -3 13 2 14 -3 16 -3
!medical:3 0 -2 1 -3 3 4 4 6 5 -2 6 -2 11 -2 12 -2 14 4 16 2 17 -3 18 7
!medical:4 4 14 6 -2 14 -6 16 2
!medical:5 4 11 13 5 14 2 15 -2 16 -3 18 -4
!medical:6 3 -3 4 6 5 11 12 -5 17 -4
!trapped 0 -2 2 -4 3 -3 4 -3 5 38 6 -2 7 -3 9 -4 11 -2 12 -6 15 -3 16 -3 17 -3 18 7
!trapped+above 5 2
!trapped+appliance 5 -3 13 4
!trapped+basin 5 9
!trapped+body 5 4
!trapped+broken 5 4 15 -3 16 7 18 -5
!trapped+burn 1 5 18 -3
!trapped+cabin 5 9 10 -2 12 -9 18 5
!trapped+calling 5 2 12 -2
!trapped+cellar 5 2 14 6
!trapped+close 5 3
!trapped+dirt 5 9 16 -2 18 -4
!trapped+door 5 6 12 7 14 -2 18 -4
!trapped+entrance 5 3 8 -2 16 7 18 -4
!trapped+fall 5 10 14 -2 18 -4
!trapped+fitting 5 2 12 7 14 -2 18 -4
!trapped+flow 5 -2 9 -3 18 5
!trapped+gush 2 -5 10 7 18 -2
!trapped+help 5 -2 9 -3 12 -6 18 12
!trapped+inside 5 -6 12 11 18 -2
!trapped+intruder 14 -3 18 7
!trapped+key 5 5 15 -3
!trapped+lamp 2 -4 5 -4 10 4 12 8 18 -2
!trapped+leave 5 6
!trapped+lift 5 15 12 -5
!trapped+little 5 -2 9 -3 18 5
!trapped+lock 5 6 8 4 18 -2
!trapped+much 5 5 9 -3 18 4
!trapped+nobody 5 -15 9 -2 12 20
!trapped+noise 5 -2 12 3
!trapped+not-close 8 5 14 -3
!trapped+not-leave 5 5 9 -3 12 -2 15 -2 18 9
!trapped+not-move 5 8 12 -5
!trapped+not-open 5 7
!trapped+not-work 9 -2 12 -4 13 2 18 12
!trapped+open 12 2
!trapped+paper 2 -4 5 -8 10 5 18 7
!trapped+past 5 -9 12 8 14 -3 18 6
!trapped+person 4 -2 5 11 12 -7 14 4
!trapped+pinned 5 14 16 -2 18 -4
!trapped+ringing 5 -3 13 4
!trapped+room 4 -2 5 12 8 3 18 -3
!trapped+street 5 -2 14 7
!trapped+stuck 5 9 14 3 18 -2
!trapped+supposed 5 -5 12 5
!trapped+trapped 2 -4 5 17 10 3 15 -2
!trapped+vehicle 5 -8 8 -2 12 3 14 3 16 2 18 9
!trapped+wall 5 2
!trapped+water 2 -5 10 7
!trapped+way 2 -4 5 -3 8 -2 10 5 14 -4 16 4 18 6
!trapped+we 2 -3 5 3 9 -2 10 2 12 4 14 3 15 -2 16 -2
!trapped:0 2 -5 5 26 7 -2 9 -2 10 4 12 -2 14 -2 15 -3 16 -2
!trapped:1 4 -2 5 9 9 -4 10 -2 12 -2 14 -2 15 -2 18 13
!trapped:2 5 26 14 -2 16 -3 18 -7
!trapped:3 5 12 16 -2 18 -4
!trapped:4 4 -3 14 12 18 -2
!trapped:5 5 10 18 -4
!trapped:6 5 4 10 -2 12 5 16 -2 18 2
!trapped:7 4 -2 5 9
!violence 0 -5 1 -4 2 -4 3 29 4 -5 5 -5 6 -3 7 -3 8 -4 9 -3 11 -3 13 -2 14 -2 15 -2 16 -4 17 4 18 13
!violence+above 3 -6 6 3 9 2 12 -3 14 7 16 2 17 7 18 -8
!violence+acute 4 -4 18 6
!violence+ajar 8 -2 14 8 18 -5
!violence+appliance 9 -2 13 6
!violence+assault 0 -4 3 21 14 -2 17 -2
!violence+basin 3 -3 13 5
!violence+beating 0 -2 1 -3 2 -2 3 4 4 -4 5 -2 6 -3 9 -2 15 -2 17 11 18 9
!violence+blocked 4 -4 9 5 18 2
!violence+broken 3 -6 6 3 14 -6 15 5 16 3 18 4
!violence+burst 7 3 9 5 18 -8
!violence+cabin 12 6 18 -4
!violence+calling 3 3
!violence+cellar 3 -6 4 4 7 -2 8 -2 9 -3 10 12 13 5 14 7 17 -2 18 -9
!violence+close 3 2 7 2 9 -2 18 -2
!violence+crack 6 6 12 -2 16 -2
!violence+dirt 1 3 3 -2 9 -2 15 5 16 -6 17 5
!violence+door 1 3 3 -5 8 -2 14 6 17 5
!violence+entrance 3 5 17 7 18 -5
!violence+fall 3 8 6 12 12 -3 14 -5 18 -7
!violence+fallen 4 5 18 -4
!violence+fire 12 7 18 -2
!violence+fitting 14 7 17 -6 18 2
!violence+flood 7 2 9 4 17 -2 18 -3
!violence+floor 1 -2 3 -5 12 6 14 2 17 4
!violence+flow 3 2 9 -2 17 6 18 -4
!violence+gas 0 -3 18 5
!violence+gush 7 -2 9 -2 17 7 18 -2
!violence+hedge 16 3
!violence+help 3 8 12 6 14 -4 18 -3
!violence+hot 1 5 3 -4
!violence+hotWater 9 7 18 -7
!violence+ill 14 7 18 -2
!violence+injured 3 12 14 -2 17 -2 18 -7
!violence+inside 3 -3 9 6 17 -6 18 5
!violence+intruder 3 8
!violence+key 3 -4 15 11 16 -3 18 -3
!violence+lamp 10 9 18 -4
!violence+leak 0 3 18 -2
!violence+lift 1 -2 12 17 14 -2 18 -7
!violence+loose 3 -2 12 -2 16 6
!violence+lying 6 4 12 -2 14 -2 16 5
!violence+masonry 1 -2 3 -4 6 -5 7 8 16 6
!violence+move 3 5 14 5 18 -7
!violence+much 3 9 12 4 14 2 16 -3 17 3 18 -9
!violence+news 0 2 1 3 3 -13 4 4 9 7
!violence+nobody 3 8 14 2 18 -7
!violence+noise 3 -12 9 6 17 -6 18 17
!violence+old 1 -2 3 -3 7 9
!violence+open 0 -4 3 11 9 2 18 -6
!violence+paper 3 -20 6 -5 9 5 10 2 12 3 14 3 15 3 18 14
!violence+past 12 8 18 -2
!violence+person 1 -3 2 -2 3 20 4 -5 5 -2 6 2 10 2 14 -6 16 -2
!violence+pest 3 -3 16 6
!violence+piece 6 -6 16 6
!violence+pipe 0 -2 3 3 7 2 9 -2 17 5 18 -4
!violence+railing 14 2
!violence+room 3 -13 9 4 17 -7 18 22
!violence+routine 0 2 3 -3 6 -3 9 2 12 5 14 3 16 4 17 -6
!violence+soon 0 -5 3 6 6 5 14 -5
!violence+spark 2 2
!violence+street 3 8 4 -4 6 -6 10 4 12 -3 14 4 17 -2 18 -2
!violence+stuck 7 2 17 -2
!violence+supposed 9 5 18 -3
!violence+surface 1 -2 3 -4 7 9 14 2 17 -2
!violence+threat 3 10 5 -2 7 -2 8 -2 12 -2 17 -4 18 7
!violence+tree 3 5 18 -2
!violence+vehicle 3 10 4 -4 17 -2 18 -2
!violence+wall 3 -6 6 -2 16 4 17 13 18 -3
!violence+water 7 -3 9 7 17 9 18 -10
!violence+way 0 -4 1 2 3 3 4 2 12 5 14 -3 16 5 17 -3
!violence+we 3 12 5 -2 6 -2 8 -2 12 -2 14 6 18 -7
!violence+weapon 3 14 6 -4 7 -2 10 4 12 -2 14 -2 17 -5 18 3
!violence+work 12 7
!violence:0 0 -7 2 -2 3 35 4 -2 5 -2 6 -2 7 -2 8 -2 10 -2 11 -2 13 -2 14 -3 15 -2 16 -2 17 -4
!violence:1 0 -2 1 -2 3 17 4 -2 5 -2 7 -3 8 -3 11 -2 12 -3 17 -6 18 9
!violence:2 1 -2 2 -2 3 21 5 -2 6 -5 7 -3 8 -2 10 4 11 -2 12 -3 13 -2 14 -3 17 -6 18 5
!violence:3 0 -2 1 -4 2 -2 3 3 4 -5 5 -3 8 -2 9 -3 11 -2 12 3 13 -2 15 -2 16 -3 17 15 18 7
!water 0 -4 1 -4 3 -3 4 -3 5 -4 6 -5 7 24 8 -4 9 12 10 -4 11 -4 12 -3 13 -3 14 3 15 -3 18 7
!water+above 1 -2 7 -4 9 2 14 9 16 -5 17 4
!water+ajar 8 -5 9 7
!water+alarm 15 5 18 -2
!water+appliance 7 3 11 6 13 -4
!water+basin 7 12 14 -2 18 -2
!water+battery 15 5 18 -2
!water+beating 3 -2 7 5 14 -3 17 4 18 -4
!water+blocked 7 -10 9 16 13 -2 14 -2
!water+broken 7 12 9 -8 14 -3
!water+burst 7 10 9 -4 11 -4 14 9 18 2
!water+cabin 7 -6 9 7
!water+ceiling 1 2 2 8 6 -3 7 7 9 -12 10 -3 14 7 18 -3
!water+cellar 2 -2 7 4 9 -5 11 3 14 2 16 3 18 3
!water+close 7 -4 9 3 14 3
!water+cold 7 -5 9 8
!water+denied 7 -4 9 5
!water+dirt 7 -14 9 13 14 -2 16 12 17 2 18 -2
!water+door 2 3 7 -3 8 -5 9 7 14 5 18 -3
!water+drip 7 2 9 6 16 -4
!water+fall 6 -3 7 8 9 -5 16 4
!water+fallen 9 -4 11 6
!water+fire 1 -7 7 -4 12 2 16 3 18 7
!water+fitting 7 -5 9 7 14 7 18 -6
!water+flood 1 -4 3 -2 6 -2 7 10 9 7 11 -2 13 -2 17 -2 18 4
!water+floor 7 9 9 -5 14 -3 16 9
!water+flow 7 17 9 -18 14 -2 16 -4 17 7
!water+food 9 2
!water+gas 2 -2 11 6 18 -2
!water+gush 2 -2 7 12 9 -2 14 -4 16 -2 18 4
!water+heater 7 19 11 -8 16 -2
!water+hedge 7 -8 9 17 16 -3
!water+help 7 3 9 -5 11 -2 18 11
!water+hold 7 6 9 -2
!water+hot 7 -3 11 6 14 -2
!water+hotWater 7 5 9 -2 14 -3
!water+injured 4 5 17 -5
!water+inside 9 2 16 5 18 -4
!water+key 8 -5 9 7
!water+lamp 1 4 2 10 7 -11 10 3 18 -2
!water+leak 2 7 10 -2 14 2 16 -4 18 -2
!water+leave 7 11 9 -9
!water+little 7 -8 9 9 11 3 16 -4 18 3
!water+loose 6 -2 7 9 9 2 14 -8 16 2
!water+lying 9 -4 16 6
!water+meter 2 -4 7 -4 9 -5 14 6 16 4 18 4
!water+move 7 5 9 -2
!water+much 1 -2 5 -2 7 9 8 -3 9 10 11 -3 14 -2 18 -2
!water+news 4 4 7 6 9 -2 17 -5
!water+noWater 7 -2 9 8 18 -3
!water+nobody 5 -2 7 9 9 -7 14 2 16 -4 18 5
!water+noise 4 3 7 4 9 -3 16 6 18 -2
!water+not-close 7 11 9 -9 14 5 18 -4
!water+not-leave 5 -2 9 -2 18 4
!water+not-move 7 4 14 -4
!water+not-open 7 5 18 -3
!water+not-stop 7 13 9 -10
!water+not-work 5 -2 7 -10 9 4 12 2 13 4 18 3
!water+old 2 -2 7 -2 9 -4 14 10
!water+open 7 2 14 -3 16 3 17 3
!water+paper 1 -2 2 -3 9 -8 10 4 16 5 18 9
!water+past 0 -2 7 -19 11 7 14 12 18 7
!water+person 0 -2 3 -2 9 -8 11 3 14 2 16 -3 17 9 18 3
!water+piece 7 -4 14 7
!water+pipe 0 -2 7 9 9 -2 14 9 16 -4
!water+power 9 -4 11 6
!water+railing 9 -4 11 7
!water+rain 2 7 7 -4 9 5 10 -2 16 -3
!water+ringing 10 3 15 5 18 -3
!water+room 7 17 9 -4 14 -2 16 -3 18 5
!water+routine 7 -5 11 2 14 12 16 2 18 -6
!water+sewage 2 -2 7 8 9 -3 14 -4 16 9
!water+smell 2 3 7 5 9 -2
!water+smoke 1 6 2 -6
!water+socket 2 7 7 -2 10 -3
!water+spark 2 4 7 -3
!water+spill 7 12 9 -11 11 3 14 -2 18 4
!water+squeak 7 -4 9 11 14 -3
!water+stop 7 -5 9 7
!water+street 7 -7 9 27 14 -7 16 -2 18 -3
!water+stuck 1 -2 2 2 7 5 14 -5 16 6 17 -2
!water+supposed 9 12 14 -2 16 -3 18 -2
!water+surface 7 -2 9 -4 14 12 18 -2
!water+threat 9 4 18 -3
!water+trapped 2 -5 10 7 18 -2
!water+tree 1 -2 9 -2 14 -2 16 5 18 7
!water+vehicle 7 6 9 3 14 -3
!water+wall 9 -3 14 8 18 -2
!water+water 6 -2 7 6 8 -2 9 5 16 -2 18 6
!water+way 2 -4 7 6 9 14 13 -2 14 -2 16 -5 17 7 18 -5
!water+we 2 -3 5 -2 7 4 9 6 10 2 16 2 18 -2
!water+wet 7 8 9 7 14 -4 16 -2 18 -2
!water+wire 2 2
!water+work 7 -11 9 7 14 5 15 4 18 -3
!water:0 0 -2 1 -6 3 -3 4 -2 5 -2 6 -3 7 24 8 -2 9 2 10 -2 13 -3 14 -3 16 2 17 -3 18 7
!water:1 2 -2 7 19 9 -3 14 -5 16 -3 18 5
!water:2 0 -2 2 -2 7 15 9 -5 11 -5 14 12 16 -2 17 -2 18 3
!water:3 7 3 9 -2
!water:4 7 10 9 -17 10 3 14 -2 17 2 18 11
!water:5 0 -2 5 -2 7 6 8 -3 9 11 14 -3 16 -2 18 7
!water:6 2 2 6 -3 7 16 10 -2 11 -2 12 -2 13 -2 17 4 18 -5
=above 0 -3 2 -4 3 -5 4 -2 6 21 7 -3 8 -2 9 -2 10 3 11 -4 12 -3 13 -2 14 12 15 -5 16 2 17 -2 18 -3
=acute 0 -2 1 -5 2 -2 3 -2 4 22 5 -2 6 -2 7 -2 12 -2 13 -2 14 -3 17 -2 18 3
=ajar 0 -2 1 -3 3 -2 4 -2 5 -2 6 -2 7 -2 8 47 10 -5 11 -2 12 -2 13 -2 15 -6 17 -3 18 -11
=alarm 0 2 1 4 2 -2 3 -2 4 -2 5 7 6 -2 7 -2 9 -5 10 -6 11 -5 12 -4 13 -2 14 -7 15 39 16 -6 17 17 18 -23
=appliance 0 7 2 24 3 -3 4 -5 5 -4 6 -5 7 -4 8 -4 9 -13 10 2 11 -6 12 -4 13 86 14 -16 15 -6 16 -6 17 -8 18 -35
=assault 0 -6 2 -2 3 30 4 -2 5 -2 6 -2 7 -2 10 -2 14 -3 15 -2 16 -2 17 -3
=bare 2 8 10 -11 14 7
=basin 0 -4 1 -3 3 -4 6 -3 7 7 8 -3 9 62 10 -6 11 -5 12 -3 13 -2 14 -6 15 -5 16 -3 17 -4 18 -20
=battery 7 -2 9 -3 14 -3 15 33 16 -3 17 -2 18 -11
=beating 0 -2 1 -4 3 12 4 -5 5 -3 7 7 8 -2 9 -4 10 -3 11 -4 12 2 14 -2 15 -4 16 -2 17 18
=blocked 1 -4 3 -2 4 -5 5 -2 6 -3 8 2 9 23 10 4 11 4 12 8 13 3 14 -12 15 4 16 -8 18 -8
=body 0 -2 1 15 2 16 4 11 6 11 7 -2 9 -6 10 -4 11 -2 12 -2 13 -10 14 -4 15 -2 16 -6 17 -2 18 -10
=breathe 0 7 1 19 4 19 5 -2 7 -3 9 4 10 -2 14 -4 15 -2 16 -15 17 -2 18 -15
=broken 0 -2 1 -7 2 -3 3 -6 4 -4 5 -2 6 -2 7 4 8 6 9 10 10 7 11 -3 14 22 15 -2 16 4 17 -5 18 -18
=burn 0 -2 1 17 4 -2 5 -2 10 3 13 4 14 -2 15 -2 16 -5 18 -3
=burnt 1 22 2 11 5 -2 6 -2 9 -3 10 8 11 -3 12 -2 13 -2 15 -2 16 -11 17 -2 18 -7
=burst 0 -2 1 -2 2 -2 4 -2 6 9 7 12 9 6 10 -3 11 -7 12 -2 14 8 15 -2 16 -4 17 -2 18 -3
=cabin 0 -3 3 -2 4 -2 5 4 6 -2 7 -4 11 -2 12 5 13 -2 16 10 17 -3 18 5
=calling 0 -6 1 -2 3 -2 4 2 5 9 6 -2 7 -2 9 15 10 -5 11 -3 12 -6 13 -2 14 -6 15 -4 16 -5 17 46 18 -24
=caving 6 17 14 2 16 -6 18 -2
=ceiling 0 -5 1 2 2 3 3 -2 4 -3 5 -2 6 15 7 9 8 -2 9 -14 10 -3 11 -4 12 -2 14 34 15 -4 16 3 17 -2 18 -22
=cellar 1 3 2 -4 3 -5 6 -5 7 22 8 -5 9 -4 10 5 11 -6 13 -3 14 6 15 -3 16 9 17 -5 18 -6
=close 0 -4 1 -3 2 -2 3 -2 4 -3 5 9 6 -6 7 -6 8 2 10 4 11 -3 12 3 13 -3 14 3 15 9 16 -6 17 5 18 3
=cold 0 -3 1 -4 2 -5 3 -2 4 -2 5 5 6 -2 7 -7 8 -4 9 3 10 -4 11 52 12 -2 13 7 14 -4 15 -3 16 -3 17 -4 18 -16
=collapse 4 5 6 -3 7 -2 10 -3 11 -2 13 5 14 6 15 -3 16 2 17 -2 18 4
=crack 2 -3 7 -2 9 -3 10 -2 11 -2 12 -3 13 6 14 38 15 -2 16 -6 17 -2 18 -13
=denied 0 -2 1 -3 2 -4 3 -2 4 -2 5 -3 6 -3 7 -5 8 -2 11 5 13 5 14 -9 16 2 18 22
=dirt 0 -4 1 14 2 -3 3 -2 4 -3 6 -4 7 -10 8 -4 10 -7 11 -3 12 -2 13 -2 14 -10 15 -5 16 71 17 -4 18 -22
=door 0 -4 1 13 2 -4 3 -6 4 -3 5 14 7 -7 8 4 9 -8 10 -6 11 -3 13 2 14 16 17 6 18 -13
=drip 2 3 9 26 10 -3 11 8 14 -4 16 -6 17 -2 18 -10
=entrance 0 -3 1 -4 2 -4 3 2 4 2 5 -3 6 5 7 -5 8 15 9 -7 10 -3 11 -4 12 -4 13 -4 14 14 15 7 16 2 17 4 18 -10
=fall 0 2 1 -3 4 2 6 12 9 -5 11 3 12 -4 14 12 15 -5 16 -3 17 -5 18 -3
=fallen 0 -2 1 -2 2 -4 3 -2 4 17 9 -3 13 2 14 -2 16 -2
=fire 1 18 2 -5 3 -2 5 -2 6 -3 7 -4 9 -3 10 -2 11 -2 13 -2 15 -3 17 -3 18 11
=fitting 0 -2 1 12 2 -4 3 -3 4 -2 5 7 6 -3 7 -5 8 -4 9 -3 10 -6 11 -3 12 -2 14 37 15 4 17 -3 18 -20
=flood 0 -2 1 -5 3 -2 4 -2 5 -2 6 -2 7 12 9 10 10 -2 11 -2 13 -2 16 2 17 -3 18 5
=floor 0 -4 2 -2 3 -3 4 3 7 4 8 -2 9 -6 10 -6 11 -3 12 4 14 16 15 5 16 4 17 5 18 -10
=flow 2 3 3 -2 5 -3 6 -2 7 11 8 -2 9 19 10 -5 11 -2 12 -3 13 3 14 -6 15 -5 16 -5 17 10 18 -12
=food 1 -7 2 -2 4 6 5 4 7 -2 9 -3 10 -4 11 -2 12 7 13 4 14 2 15 5 16 -4 17 -3 18 4
=furniture 1 29 2 3 6 -2 7 -2 8 -2 9 -3 10 -3 11 -2 14 3 15 -2 16 14 17 -2 18 -22
=gas 0 19 1 -7 2 -4 3 -2 4 -2 5 -2 6 -4 7 -2 8 -3 9 -3 11 5 12 -2 13 5 15 -4 16 -4 18 10
=gush 2 -2 7 16 9 -3 14 -5 16 -2 18 4
=heater 0 17 1 -2 2 -3 3 -3 4 -5 5 -3 6 -4 7 4 8 -4 9 -11 10 -7 11 82 12 -3 14 -11 15 -6 16 -8 17 -5 18 -28
=hedge 0 -2 1 7 2 -3 3 -2 4 -5 5 -2 7 -6 9 4 10 -6 11 -2 12 -2 13 -2 14 -4 15 6 16 35 17 -2 18 -12
=help 0 -3 1 -4 2 -3 3 13 4 2 6 -3 7 -3 11 8 12 -2 13 -3 14 5 15 -3 16 -4 17 -4 18 6
=hiss 0 46 1 -2 7 -2 9 -4 10 -2 11 3 13 -10 14 -4 15 -2 16 -3 17 -2 18 -12
=hold 0 4 4 -5 5 -3 6 25 7 6 9 -6 10 -3 11 -3 12 -4 14 2 15 -2 16 -5 17 -3
=hot 0 -3 1 17 3 -3 4 -2 5 -2 6 -2 7 -3 9 3 10 5 11 10 13 5 14 -11 15 -2 16 -6 18 -3
=hotWater 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 -2 8 -2 9 25 10 -4 11 53 12 -2 13 -3 14 -6 15 -4 16 -4 17 -3 18 -33
=ice 2 -2 6 18 13 8 14 -3 16 -4 18 -2
=ill 0 20 1 -3 3 -2 6 -2 7 -2 9 -2 11 -4 14 3 15 -2 16 2 18 -2
=injured 0 -2 1 -2 2 -2 3 3 4 8 6 -4 7 -2 9 -2 10 -2 11 2 14 3 15 -2 16 4 17 -3 18 5
=inside 1 -2 3 -4 4 2 5 22 7 -3 9 13 10 -4 11 -3 12 7 13 -2 14 -5 15 -3 16 -2 17 -6 18 -6
=intruder 0 -2 1 -2 2 -2 3 17 4 -2 5 -3 6 -2 7 -2 8 8 9 -5 10 -4 11 -2 13 -2 14 -10 15 29 16 11 17 -4 18 -19
=key 0 -3 1 -4 2 2 3 -5 4 -3 5 -3 6 -4 7 -4 9 -4 12 -4 13 -4 14 -16 15 87 16 -6 17 -5 18 -25
=lamp 0 -3 1 -3 2 7 3 -3 4 -4 5 -3 6 -5 7 -8 8 -3 9 -7 10 68 11 7 13 4 14 -6 15 -5 16 -5 17 -5 18 -26
=leak 0 6 1 -2 2 5 5 -2 6 -2 7 4 9 38 10 -4 12 -2 15 -3 16 -7 17 -3 18 -23
=leave 3 -2 4 -2 5 17 6 -2 7 8 8 -2 9 -11 10 4 12 -2 13 -2 14 -2 16 -4 17 -2 18 3
=lifeless 0 10 4 14 5 -2 11 -3 12 -2 16 -6 18 -2
=lift 0 -4 1 -3 2 -3 3 -3 4 -4 5 25 6 -6 7 -4 8 -3 9 -8 10 -3 11 -5 12 78 13 -4 14 -13 15 -6 16 -2 17 -7 18 -26
=lightning 2 10
=lit 1 -2 9 -3 10 41 11 -2 13 7 14 -4 15 -2 16 -3 17 -2 18 -20
=little 0 -2 1 -2 2 -4 3 -2 4 -2 5 -3 6 2 7 -3 8 -2 9 8 10 10 11 7 14 5 15 10 16 -8 17 -4 18 -9
=lock 0 -2 1 -2 2 -2 3 -2 4 -2 5 3 7 -3 8 26 9 -2 10 -8 11 -3 12 -3 13 -3 14 -4 15 23 16 -6 17 -3 18 -6
=loose 0 -3 1 -3 2 -2 3 -3 4 -3 5 2 6 18 7 -2 8 -2 9 6 10 -4 11 -3 12 -2 13 -4 14 28 15 -5 17 -4 18 -16
=lying 0 -2 1 -2 2 10 4 11 5 -2 6 3 7 -3 8 -3 9 -6 10 -7 11 -3 12 -3 13 -2 15 -4 16 27 17 -4 18 -9
=masonry 0 -3 1 -2 2 -3 3 -4 4 -2 5 -4 6 33 7 -3 9 -6 10 -5 11 -4 14 22 15 -3 16 5 17 -4 18 -17
=meter 0 9 1 -2 2 -5 6 -2 7 -4 9 2 10 10 11 -3 12 -2 13 -2 15 -2 16 -2 18 7
=monoxide 0 21 1 -3 15 -2 18 -2
=move 0 5 1 -2 3 2 6 -2 9 -4 10 -2 11 -2 14 -6 16 -5 18 21
=much 0 -2 1 5 7 2 8 -2 9 2 10 -4 11 -4 13 -3 15 -6 16 2 17 2 18 6
=news 0 2 1 6 3 -12 4 5 5 3 7 2 9 2 10 -3 11 -3 12 -3 13 -2 14 -4 15 -5 16 -2 17 -8 18 22
=noWater 1 -2 2 -2 5 -2 6 -2 7 -4 9 72 10 -4 11 -4 12 -2 14 -7 15 -3 16 -5 17 -3 18 -28
=nobody 1 -9 2 -2 4 -2 5 -5 6 -5 7 2 9 3 10 -3 12 13 13 -2 14 -2 15 -2 16 10 17 -3 18 11
=noise 0 -3 1 -3 2 -7 3 -7 4 -2 5 -4 6 -5 7 -3 8 -4 9 -6 10 -4 11 2 14 -9 15 -5 16 -2 17 81 18 -19
=not-breathe 0 -2 1 14 4 8 9 -2 16 3 18 -5
=not-close 0 -6 1 -3 2 -2 3 -2 4 -2 5 -4 6 -2 7 2 8 23 9 -7 10 -4 11 -2 12 2 13 4 14 19 15 -3 16 -5 18 -7
=not-hold 8 21 9 -2 12 9 14 -3 15 -2 16 -3 18 -8
=not-leave 5 7 9 -3 10 -2 12 -2 14 -2 15 -2 18 11
=not-move 4 5 5 12 9 -3 10 -3 12 8 14 -8 15 5 16 -4 18 -3
=not-open 2 -2 3 -2 4 -3 5 12 6 -3 7 2 8 -2 9 -7 10 -5 12 -4 13 3 14 5 15 8 16 -6 17 -3 18 4
=not-rise 1 -2 4 49 7 -2 9 -7 10 -2 11 -2 14 -4 15 -2 16 -2 17 -2 18 -16
=not-stop 0 9 6 -3 7 29 9 -9 10 -2 11 2 13 -5 14 -4 16 -2 17 -2 18 -5
=not-work 0 -4 1 -2 2 -3 3 -3 4 14 5 2 6 -2 7 -7 9 -2 10 27 11 3 12 4 13 4 14 -7 15 2 16 -7 17 -5 18 -11
=old 1 5 2 -5 3 -2 5 8 7 -3 8 -2 10 -3 11 -2 14 -5 15 -2 16 13
=open 0 -3 1 2 3 2 5 -4 6 -4 7 -2 8 7 10 -5 12 -2 13 -2 15 -4 16 19 17 -2 18 -2
=paper 0 -4 1 -5 2 -4 3 -11 4 -7 5 -6 6 -5 8 -2 10 4 13 4 14 3 15 -2 17 -2 18 36
=past 0 -2 1 -12 2 -4 3 -2 4 -13 5 -6 7 -14 9 14 11 2 12 7 13 2 14 9 16 -3 18 23
=person 2 -2 3 5 4 13 5 5 6 -5 7 -4 8 -4 9 -5 10 -3 11 -5 13 -4 14 -8 15 -5 17 6 18 13
=pest 3 -4 6 -3 7 -2 9 -2 10 -3 14 -6 15 -6 16 53 17 -2 18 -17
=piece 0 3 4 -2 6 20 7 -5 9 -2 10 -2 14 6 16 3 18 -9
=pinned 1 -2 5 19 14 7 16 -3 18 -8
=pipe 0 13 1 -2 2 -3 3 -2 4 -3 5 -2 6 -4 7 16 8 -2 9 27 10 -3 11 -2 12 -3 13 -3 15 -4 16 -9 18 -14
=power 0 -5 1 -2 2 2 3 -2 4 -2 5 -2 6 -2 7 -2 8 -2 9 -6 10 63 12 -6 13 3 14 -8 15 -3 17 -3 18 -23
=railing 0 -3 1 -2 2 -2 4 -2 5 -2 6 11 7 -2 8 -2 9 -3 10 -4 12 4 13 -2 14 37 15 -4 16 -6 17 -2 18 -14
=rain 2 7 6 -2 7 9 9 10 10 -3 13 2 14 -2 15 -2 16 -4 17 -2 18 -7
=ringing 0 7 1 6 2 -3 3 -2 4 7 5 6 6 -2 7 -3 9 -3 10 2 11 -3 12 -7 13 4 14 -5 15 2 16 -4 17 15 18 -19
=rise 0 8 11 -2
=room 2 -4 3 9 5 3 6 -4 7 3 8 2 10 3 11 6 12 -5 13 -4 15 -2 16 -4
=routine 0 -5 1 -8 2 -5 3 -3 4 -6 5 -4 6 -5 7 -6 8 -3 9 5 10 7 11 4 12 6 13 -2 14 4 15 8 17 -4 18 19
=safety 0 -2 1 3 2 -2 3 -2 4 -2 5 -4 6 -3 7 -3 8 -2 9 -2 10 -4 11 -4 12 -5 13 -3 14 9 15 41 16 -5 18 -12
=sewage 0 -3 1 -2 2 -3 6 -2 7 17 9 27 10 -3 11 -2 12 -2 13 -2 14 -7 15 -2 17 -3 18 -10
=shock 1 -2 2 26 9 -4 10 -3 11 -3 14 -2 18 -3
=smell 0 27 1 4 3 -2 4 -4 5 -3 6 -3 8 -2 9 6 10 -7 11 -2 12 -6 14 -9 15 -5 16 31 17 -4 18 -20
=smoke 0 -2 1 15 4 -2 5 -2 6 -3 7 -2 9 -2 10 -3 12 -2 13 -5 14 -3 15 -4 16 11 18 8
=socket 0 -2 1 -7 2 26 3 -2 4 -2 5 -3 6 -4 7 -3 8 -3 9 -3 10 57 11 -5 12 -3 13 -9 14 -10 15 -5 16 9 17 -4 18 -28
=soon 2 -2 3 2 6 17 11 -2 15 -2 16 -4 17 -2
=spark 0 -2 1 2 2 15 5 -2 6 2 7 -2 9 -2 11 2 12 -3 13 3 14 -3 16 -2 17 -2 18 -3
=spill 7 16 9 -14 11 3 14 -2 18 5
=squeak 0 -2 1 -3 2 -2 3 -2 4 -2 6 4 7 -5 8 -4 9 -2 10 17 11 -4 12 8 13 2 14 28 15 -11 16 -7 17 14 18 -29
=stop 0 -8 7 -5 9 15 14 -4 16 7 18 3
=street 1 -2 5 -4 7 -9 8 -3 9 5 10 7 11 -4 12 -4 13 -3 14 39 15 -2 17 -5 18 -15
=stuck 3 -2 5 7 8 -4 9 -3 11 -3 12 -3 13 6 14 8 15 -2 17 -5 18 2
=sulphur 0 8 14 -3 16 10 18 -5
=supposed 0 2 1 -7 2 15 3 -2 4 -5 5 -3 6 -3 7 -4 9 9 13 -4 14 -3 16 -2 17 -3 18 8
=surface 0 -2 2 -2 3 -3 4 -2 5 -3 6 -5 7 -4 8 -2 9 -7 10 -4 11 -3 12 -2 14 59 15 -4 16 12 17 -4 18 -24
=threat 0 -2 1 -2 3 14 4 -2 5 -2 7 -3 8 -2 11 -2 12 -3 17 -5 18 8
=tobacco 0 16 1 -13 5 -2 7 -3 8 -2 9 -4 10 -3 11 -2 12 -3 13 -2 14 -3 15 -2 16 42 17 4 18 -20
=touch 2 30 10 -4 13 -13 18 -4
=trapped 2 -5 5 22 7 -2 10 3 12 -2 14 -2 15 -3
=tree 0 -2 1 -2 2 -3 4 -2 6 5 7 -3 8 -2 9 -4 10 -8 11 -3 12 -2 13 -2 14 9 15 -2 16 24 17 -4 18 4
=vehicle 0 -3 1 -2 2 -3 4 -7 5 -7 8 -6 9 -5 10 5 11 -2 14 2 15 22 17 2 18 8
=wall 0 -3 1 4 2 6 3 -5 4 -2 5 -3 6 15 7 9 8 -2 9 -7 10 -8 11 -4 13 -3 14 27 15 -5 16 17 18 -35
=water 1 -3 3 -2 4 -3 5 -3 6 -3 7 11 8 -3 9 45 10 -3 11 -2 12 -3 14 -8 15 -4 16 -4 18 -12
=way 0 -4 1 14 2 4 4 -2 5 -5 6 3 7 -4 8 2 10 3 11 -6 12 -2 13 -3 14 5 15 -5 16 19 17 -5 18 -14
=we 3 3 4 -2 5 12 7 6 9 -2 10 -7 11 -3 12 -4 13 -5 14 -8 15 -3 16 -4 18 17
=weapon 1 -2 2 -2 3 17 5 -2 6 -5 7 -3 10 3 11 -2 12 -3 13 4 14 -5 15 10 17 -6
=wet 0 -3 1 -2 5 -2 6 -2 7 22 9 5 10 -3 11 -4 12 -2 13 -2 14 19 15 -3 16 8 17 -2 18 -25
=wire 1 -2 2 21 3 -2 4 -3 5 -2 6 -3 7 -2 8 -2 9 -4 10 42 11 -3 12 -2 13 -2 14 -5 15 -3 16 2 17 -3 18 -24
=work 0 -6 2 -3 4 -3 5 -3 6 -2 7 -2 8 5 10 9 11 -3 12 7 14 6 16 -5 17 -7 18 9
above+ajar 8 2
above+appliance 1 -6 6 8 14 -2
above+basin 3 -4 9 12 18 -3
above+beating 3 -4 6 4 12 -4 14 5 17 9 18 -6
above+blocked 9 -3 10 9 14 -2 18 -2
above+body 4 7 14 -2
above+broken 1 -6 6 5 9 3 14 5 16 -2 18 -2
above+burn 13 6
above+burnt 10 6
above+burst 6 17 7 -6 14 -4 18 -5
above+cabin 5 -2 6 -2 14 9 16 -2
above+ceiling 9 -4 14 14 18 -7
above+cellar 7 -4 14 7 18 5
above+close 5 23 7 -5 10 -2 11 -3 14 10 15 -2 18 -11
above+cold 5 25 11 -5 14 -4 15 -2 18 -8
above+crack 6 14 12 -2 14 -5 16 -2
above+denied 9 3 14 -3 16 2 18 2
above+dirt 6 -4 14 14 18 -2
above+door 1 -6 5 6 7 -6 8 -5 10 4 14 17 15 -3 16 9 17 -2 18 -6
above+drip 9 6 16 -5
above+entrance 8 4
above+fall 0 -2 2 2 3 -4 5 -2 10 -2 12 4 14 -4 16 -2 18 15
above+fallen 4 14 18 -12
above+fire 1 29 14 -2 16 -4 18 -12
above+fitting 6 3 9 2 18 -3
above+flood 1 -2 7 2 9 -2 18 3
above+floor 6 -2 9 5 12 -2 14 3 16 -4 17 9 18 -3
above+flow 1 6 7 -3 17 6 18 -2
above+furniture 1 3
above+gas 10 -2 13 2 14 17 16 -3 18 -9
above+gush 7 8 14 -2 18 -2
above+heater 0 2 11 4
above+hedge 6 -2 14 -2 16 12 18 -6
above+help 3 6 6 -2 8 2 14 -2 16 3 18 -3
above+hold 6 30 9 -2 14 -4 18 -14
above+hot 11 7 14 -5
above+ice 6 3
above+ill 14 7 18 -2
above+injured 4 4 14 -9 18 7
above+inside 1 2 3 -4 5 -2 7 2 14 -2 18 6
above+key 15 4 16 6 18 -4
above+lamp 2 -3 6 -2 10 17 14 -2 18 -3
above+leak 6 -2 7 11 9 -12 11 3 14 13 18 -6
above+leave 11 6
above+lift 5 -2 6 -10 12 11 14 5 18 -2
above+lightning 2 4
above+little 6 28 9 -10 10 -2 11 -2 14 7 15 -2 18 -11
above+loose 2 -4 6 23 10 -2 12 -3 13 -2 14 -19 16 15 18 -2
above+lying 3 -3 6 -6 14 22 16 -2 18 -8
above+masonry 5 -3 6 28 9 -2 10 -2 11 -2 14 9 16 -7 18 -12
above+move 14 6 15 3 18 -4
above+much 1 19 3 2 12 -3 14 -3 16 -5 18 -3
above+nobody 9 -3 14 5 18 2
above+noise 5 -2 14 8 16 -2
above+not-close 8 -6 14 9
above+not-open 14 19 16 -7 18 -5
above+not-work 9 -4 10 6 15 3 18 -2
above+open 1 8 3 -2 5 -3 6 -4 9 7 16 -5 18 10
above+paper 1 -4 9 -3 14 6 18 3
above+past 9 -4 10 2 14 8 18 -3
above+person 1 -7 3 -5 6 -5 7 -3 12 -2 15 -4 16 9 17 6 18 15
above+pest 6 -2 10 -2 14 -4 15 -7 16 36 18 -13
above+piece 6 25 14 -4 16 -2 18 -11
above+power 10 6 18 -4
above+railing 6 14 14 -6
above+rain 7 9 9 -7 14 8 18 -3
above+ringing 2 -3 10 15 14 -2 18 -3
above+room 1 -4 4 -2 7 16 9 -3 10 3 14 -6 16 5
above+routine 7 -6 9 2 14 3 18 2
above+safety 1 5
above+smoke 1 -15 16 19
above+soon 6 4 14 -2
above+spark 2 4
above+spill 18 3
above+stop 16 -3 18 5
above+street 6 2 9 -3 10 5 14 -4
above+stuck 1 -3 18 4
above+supposed 9 -4 10 6
above+surface 9 -3 14 8 18 -3
above+threat 3 -2 6 15 9 3 14 -2 16 -2 18 -9
above+tobacco 1 -2 6 -3 10 -2 14 -4 16 26 17 -2 18 -7
above+trapped 5 4 18 -2
above+tree 1 -3 6 6 14 -4 16 10 18 -4
above+vehicle 6 2 14 -8 18 6
above+wall 3 -3 6 24 14 -10 16 -3 17 6 18 -4
above+water 3 -2 6 2 7 -5 9 12 14 3 16 -4 18 -3
above+way 6 12 7 -3 14 -6 16 -4 17 6 18 -2
above+we 1 2 3 -4 5 2 6 14 9 -3 10 -2 12 5 14 -4 15 -2 16 -2 17 -3 18 3
above+weapon 6 -6 16 8
above+wire 2 -2 6 5 10 24 14 -6 16 -2 18 -9
above+work 7 -7 9 4 14 15 18 -3
acute+beating 4 -4 18 6
acute+blocked 4 -6 9 -2 18 12
acute+broken 4 -5 11 5 16 6 18 -6
acute+burn 10 5 18 -5
acute+cellar 1 5 4 -5
acute+door 4 -5 15 5 16 6 18 -4
acute+fire 1 -5 4 7
acute+heater 11 6 18 -6
acute+help 4 10 18 -5
acute+hotWater 9 9 18 -3
acute+key 15 6 18 -4
acute+lamp 10 6 18 -5
acute+lying 4 -5 16 6
acute+much 1 3
acute+open 4 5 11 5 18 -8
acute+paper 4 -13 9 6 16 6 18 9
acute+past 4 -12 9 5 10 3 11 2 15 3 18 6
acute+person 1 -5 4 14 9 -3 10 3 15 3 16 -2 18 -5
acute+room 4 8 18 -3
acute+routine 4 -10 10 5 11 2 15 3 18 5
acute+smoke 1 3 4 -2
acute+street 4 -6 9 -2 14 -2 16 6 18 7
acute+vehicle 4 -17 16 6 18 20
acute+way 4 5 16 -2
acute+we 1 -5 4 12 9 -3 11 3 16 -2 18 -2
ajar+blocked 8 9 14 -2 18 -2
ajar+broken 8 3 14 -2
ajar+ceiling 14 2
ajar+cellar 8 -9 14 19 18 -7
ajar+door 1 -2 9 2 14 10 15 -3 18 4
ajar+entrance 8 17 14 -3 16 -2
ajar+fall 8 3
ajar+help 8 2
ajar+key 8 -14 9 6 14 -3 15 -5 16 3 18 19
ajar+lock 8 8 14 -2 18 -3
ajar+lying 2 3 16 -2
ajar+masonry 8 -2 16 4
ajar+much 8 -4 9 9 18 -2
ajar+not-open 8 9 14 -2 18 -2
ajar+old 2 -4 10 -2 16 6
ajar+open 14 -3 16 4
ajar+paper 8 -2 14 8 18 -5
ajar+routine 8 2 14 -2
ajar+socket 2 -3 10 -5 16 9
ajar+street 8 2
ajar+surface 8 -2 16 4
ajar+threat 8 -2 14 8 18 -5
ajar+tobacco 8 -2 16 4
ajar+vehicle 8 -2 9 -2 10 -2 15 -2 16 -3 18 20
ajar+water 8 -5 9 7
ajar+way 2 9 8 8 10 -5 14 -3 16 -3 18 -2
ajar+we 2 -6 8 16 10 -3 14 7 16 8 18 -18
ajar+wire 2 6 8 -4 10 -5 16 4
ajar+work 8 2 14 -2
alarm+battery 1 -6 9 -2 14 -2 15 28 17 -2 18 -7
alarm+cabin 5 20 12 -12 15 -2 16 -2
alarm+calling 0 -8 15 -2 17 17 18 -2
alarm+cellar 0 5
alarm+close 0 -8 17 9
alarm+door 1 6 15 -3
alarm+flood 15 5 18 -2
alarm+food 15 10 18 -4
alarm+gas 0 9 11 -7 17 3
alarm+heater 0 13 11 -8 17 -2
alarm+lamp 4 -2 5 -2 10 -2 12 15 15 -3
alarm+lift 5 17 10 -6 15 -4 16 -2
alarm+monoxide 0 8 1 -4 15 -2
alarm+much 4 -2 10 3
alarm+news 1 2
alarm+nobody 1 -2 15 2
alarm+noise 1 2
alarm+not-work 4 -2 10 5
alarm+past 15 5 18 -3
alarm+person 1 7 5 12 12 -8 15 5 16 -2 17 -2 18 -7
alarm+ringing 0 3 1 9 7 -2 15 6 17 -2 18 -3
alarm+room 1 10 14 -2 15 8 18 -6
alarm+routine 9 -2 10 -3 14 -4 15 38 16 -2 17 -2 18 -17
alarm+safety 1 6 15 -4
alarm+smell 1 6 15 -4
alarm+smoke 1 6 15 -4
alarm+supposed 15 17 17 -2 18 -6
alarm+tree 15 5 18 -3
alarm+vehicle 10 -3 14 -2 15 -11 17 33 18 -8
alarm+way 10 -2 14 -3 15 23 16 -5 18 -4
alarm+we 1 8 15 3 18 -5
alarm+work 1 -2 7 -2 15 8 18 -3
appliance+basin 2 8 3 -2 7 -2 9 -5 13 11 18 -4
appliance+beating 2 -3 13 6
appliance+blocked 7 -6 9 8 13 7 16 -2 18 -2
appliance+body 2 22 13 -11 18 -2
appliance+broken 0 4 1 -6 6 3 13 17 14 -11 16 -2 18 -2
appliance+burn 1 -4 13 11
appliance+burst 2 -3 13 5
appliance+ceiling 13 14 14 -2 18 -2
appliance+cellar 1 2 7 -2 9 -3 10 -2 13 19 14 -2 18 -3
appliance+close 0 2
appliance+cold 0 -2 9 -7 11 -2 13 27 18 -5
appliance+collapse 4 -7 13 14 18 -3
appliance+crack 13 19 14 -7 18 -6
appliance+denied 1 -2 2 -4 13 23 16 -6 18 -5
appliance+dirt 13 15 16 -7 18 -3
appliance+door 4 -3 5 -2 8 -5 13 30 14 -4 18 -6
appliance+drip 7 -5 9 5
appliance+fall 0 2 1 -2 2 -4 6 -5 10 -2 13 24 14 -3 18 -6
appliance+fallen 4 -5 9 -4 11 7 13 5
appliance+fire 1 15 2 -4 18 -6
appliance+fitting 13 14 14 -11
appliance+flood 7 14 9 -2 13 -7
appliance+floor 7 -3 9 6 10 -5 13 8 18 -2
appliance+flow 1 4 9 -2 13 14 18 -5
appliance+food 1 -12 13 13
appliance+gas 0 5 1 -5 2 -3 9 -6 10 -5 11 6 13 18 16 -2 18 -4
appliance+heater 11 -13 13 19
appliance+help 2 2 9 -4 11 6 13 -2
appliance+hiss 0 32 9 -2 13 -15 18 -3
appliance+hold 13 3
appliance+hot 0 -2 1 -2 9 -5 10 -2 11 4 13 22 18 -7
appliance+ice 6 -10 13 14
appliance+inside 2 7 5 -2
appliance+lamp 10 -18 13 33 18 -2
appliance+leak 0 14 7 -2 9 -5 11 -3 13 3
appliance+lit 10 -6 13 13
appliance+little 13 9 14 -2 18 -4
appliance+loose 6 6 13 -5
appliance+masonry 6 -4 13 11 14 -3
appliance+move 2 2 13 4 16 -2
appliance+much 2 3 7 2 10 -4 13 4
appliance+noWater 9 -5 13 11 14 -2
appliance+noise 1 7 13 17 17 -15 18 -2
appliance+not-close 8 -7 13 19 14 -3 18 -3
appliance+not-leave 5 -3 13 4
appliance+not-open 5 -2 13 14 18 -6
appliance+not-stop 0 6 13 -5
appliance+not-work 0 -5 5 -2 7 -4 11 -3 13 32 14 -2 15 -2 18 -5
appliance+open 1 2 7 -5 9 5
appliance+paper 0 -5 2 -5 13 22 18 -10
appliance+past 4 -4 9 -4 11 7 13 10 18 -6
appliance+person 1 5 4 -3 6 -4 9 -4 10 -2 11 5 13 4 14 -2 16 17 18 -11
appliance+pipe 0 3 7 3 9 -5 11 4 13 -3
appliance+power 0 -6 9 -6 10 -4 11 8 13 10
appliance+rain 9 -4 13 11
appliance+ringing 5 -4 13 18 18 -3
appliance+room 0 -2 7 3 9 -2 10 5 11 -2 13 11 14 -2 18 -3
appliance+routine 13 7 18 -7
appliance+shock 2 10 13 -5
appliance+smell 0 23 1 8 2 -3 9 -2 10 -2 13 -2 16 -8 18 -5
appliance+smoke 1 24 13 -13 16 -4
appliance+socket 2 -3 10 33 13 -15 16 -2 18 -5
appliance+soon 1 2
appliance+spark 2 -17 13 21
appliance+squeak 2 -2 10 -3 13 27 14 -6 17 -2 18 -3
appliance+street 6 -4 13 6 14 -3
appliance+stuck 1 3 10 10 13 15 14 -4 16 -2 18 -9
appliance+supposed 2 23 9 -5 13 -6 18 -7
appliance+surface 9 -5 13 11 14 -2
appliance+threat 3 -2 9 -4 13 9
appliance+touch 2 30 13 -14 18 -5
appliance+vehicle 6 -4 13 6 14 -3
appliance+water 0 2 2 -2 7 -4 9 -14 11 7 13 21 18 -3
appliance+way 10 -3 13 10 18 -2
appliance+we 1 8 2 17 9 -5 13 -7 18 -8
appliance+weapon 13 10 18 -2
appliance+wet 7 -2 9 3
appliance+work 0 -11 10 14 13 10 18 -5
assault+beating 3 2
assault+cabin 3 -2 12 12 18 -7
assault+calling 3 4 17 -2
assault+cellar 3 10 9 -2 18 -3
assault+close 3 4 18 -2
assault+dirt 1 3 3 4 16 -2
assault+door 1 5 3 -4
assault+fall 3 7 18 -2
assault+fitting 3 9 14 -3
assault+gas 0 -5 3 6
assault+hedge 16 3
assault+help 3 3
assault+hot 1 5 3 -4
assault+hotWater 9 8 18 -8
assault+intruder 3 10
assault+lift 3 4 12 7 18 -7
assault+loose 16 3
assault+news 1 5 3 -14 9 4 16 2 18 7
assault+open 0 -5 3 6
assault+paper 3 -14 12 8 18 11
assault+person 3 17 4 -2 12 4 17 -3 18 -8
assault+pipe 0 -5 3 6
assault+room 3 7 18 -2
assault+soon 0 -5 3 6
assault+threat 16 3
assault+way 0 -7 3 13 18 -2
assault+we 1 3 3 12 12 -4 16 -2 18 -4
bare+broken 2 -9 10 -2 14 12
bare+fitting 2 -12 14 12
bare+lamp 2 12 10 -11
bare+pest 2 3
bare+street 2 7 10 -5
bare+way 2 8 10 -6
bare+wire 2 9 10 -12 14 8
basin+beating 7 4 9 -3
basin+blocked 7 15 9 8 13 -2 14 -2 16 -3 18 -7
basin+body 4 12 9 -5 14 -2
basin+broken 4 4 7 11 9 13 10 -2 14 -6 15 -2 16 -3 18 -7
basin+burst 7 7 9 -3 14 -2
basin+ceiling 7 6 9 -6
basin+cellar 7 -5 9 -11 13 5 16 22 18 -2
basin+close 4 -2 7 -4 9 20 14 -2 18 -7
basin+cold 7 -7 9 20 11 -2 18 -2
basin+denied 18 3
basin+dirt 9 20 18 -12
basin+door 5 -6 7 -3 8 -6 16 5 18 16
basin+drip 7 -2 9 27 11 -2 14 -3 18 -6
basin+entrance 8 -5 16 6
basin+fall 7 6 9 -3 18 -2
basin+fallen 4 5 9 3 18 -5
basin+fitting 9 2 14 -2
basin+flood 7 27 9 -19
basin+floor 7 2 9 4
basin+flow 2 -2 9 29 10 -2 14 -2 15 -2 16 -2 17 -2 18 -8
basin+food 9 2
basin+gas 0 -3 9 7
basin+gush 7 3 9 7 18 -2
basin+help 9 2
basin+hot 7 -8 9 14 11 -3 18 -2
basin+injured 9 3 18 -2
basin+inside 3 -2 9 3
basin+leak 9 17 13 -2 14 -2 18 -4
basin+leave 7 16 9 -12
basin+little 7 -5 9 15 14 -3
basin+lock 5 11
basin+loose 9 17 14 -7 18 -4
basin+noWater 9 4
basin+nobody 9 20 14 -2 16 -2 18 -5
basin+noise 7 6 9 -6
basin+not-close 7 8 9 -6
basin+not-leave 5 12 9 -2 18 -2
basin+not-open 5 -2 7 6 8 -4 9 -6 16 4 18 10
basin+not-rise 4 17 9 -7 14 -2
basin+not-stop 0 6 7 11 9 -6 18 -2
basin+not-work 9 21 10 -5 18 -6
basin+open 3 -2 7 13 9 -4 14 -2 18 -3
basin+past 9 9 14 -2 18 -4
basin+person 4 3 5 6 9 15 11 -2 18 -12
basin+pipe 7 -4 9 15 14 -2 18 -2
basin+room 0 -3 9 24 10 -2 11 -2 14 -3 18 -4
basin+routine 7 -2 9 8 18 -3
basin+safety 9 3 18 -2
basin+sewage 7 26 9 -15 16 -2 18 -3
basin+shock 2 10 9 -7
basin+smell 0 -8 7 -2 9 25 14 -2 16 6 18 -9
basin+socket 2 -2 9 18 10 -7 18 -3
basin+spill 7 10 9 -8
basin+squeak 9 5 14 -4
basin+stop 0 -6 9 7
basin+street 7 -3 9 -4 14 20 18 -5
basin+stuck 2 -2 9 11 10 -6 14 -2 16 4 18 2
basin+supposed 2 14 7 2 9 -5 13 -3 18 -6
basin+threat 3 -3 13 6
basin+trapped 5 3
basin+tree 7 4 9 -2 18 -2
basin+vehicle 9 -3 14 11 16 -4 18 3
basin+water 3 -2 7 10 9 6 16 -2 18 -3
basin+way 9 -2 18 4
basin+we 0 -2 2 10 3 -2 5 -3 7 -11 8 -2 9 16 13 -2 14 -2 16 4 18 2
basin+wet 7 -2 9 3
basin+work 9 -8 14 -2 16 8 18 9
battery+fire 1 13 18 -6
battery+flood 15 5 18 -2
battery+nobody 1 -2 15 2
battery+past 15 13 18 -7
battery+person 1 4
battery+ringing 1 -8 7 -2 15 20 18 -3
battery+room 15 4 18 -2
battery+tree 15 5 18 -3
battery+vehicle 1 2
battery+way 1 3
battery+work 15 5 18 -2
beating+blocked 4 -4 18 6
beating+broken 3 -6 6 3 14 -7 16 6 18 6
beating+burst 6 3 7 11 9 -5 13 2 14 -5 18 -4
beating+cellar 14 8 17 -2 18 -2
beating+close 7 2 17 2
beating+crack 6 6 12 -2 16 -2
beating+dirt 9 -4 17 7 18 -2
beating+door 3 -7 14 -2 17 20 18 -4
beating+entrance 18 -2
beating+fall 3 7 6 7 12 -2 14 -9
beating+fire 18 2
beating+fitting 3 -2 6 -2 9 -2 14 24 17 -3 18 -10
beating+flood 7 2 9 5 17 -2 18 -3
beating+floor 3 -5 7 -2 14 2 17 8 18 2
beating+flow 3 -2 17 6 18 -2
beating+gas 2 -3 13 5
beating+gush 9 -4 17 7 18 -2
beating+heater 2 9 11 -3
beating+help 3 8 12 -2 14 -4 17 2 18 -2
beating+hotWater 7 9 9 -3 14 -5
beating+ill 14 7 18 -2
beating+injured 3 17 14 -2 17 -3 18 -10
beating+key 2 2
beating+lamp 3 -2 10 7 12 -2
beating+lift 1 -2 12 16 14 -2 18 -5
beating+little 12 2
beating+loose 6 6 12 -2 14 -2 16 2
beating+lying 3 4 6 -2 12 -2 14 -2 16 5
beating+masonry 1 -2 3 -3 6 8 7 9 14 -6 18 -3
beating+move 14 7 18 -2
beating+much 12 4 14 3 16 -3 17 4 18 -3
beating+news 6 6 14 -3 18 2
beating+nobody 3 4
beating+old 1 -2 3 -3 7 9
beating+open 6 6 14 -6
beating+paper 2 -2 3 -2 12 4 13 2 18 5
beating+person 0 -2 1 -3 2 -2 3 16 4 -5 5 -2 7 2 14 -8 15 -2 17 2 18 6
beating+pest 3 -3 16 6
beating+pipe 3 -2 7 9 9 -4 14 -5 17 5 18 -2
beating+room 3 -3 14 -2 18 9
beating+routine 3 -3 6 -3 9 4 14 4 16 7 17 -8 18 5
beating+shock 2 10 11 -3
beating+soon 6 8 14 -8
beating+spark 2 -2 13 5 18 -2
beating+street 3 13 6 -8 7 4 12 -4 14 3 18 -4
beating+supposed 9 5 18 -3
beating+surface 1 -2 3 -4 7 9 14 4 17 -2 18 -2
beating+vehicle 3 10 4 -4 17 -2 18 -2
beating+wall 3 -5 6 -3 14 -2 16 6 17 11 18 -3
beating+water 3 -2 7 -6 9 -3 17 16 18 -4
beating+way 1 -2 3 24 4 -2 7 -2 12 8 14 -4 16 -4 17 -8
beating+we 1 -2 3 -3 5 -2 14 11 15 -2 17 -2 18 5
beating+weapon 3 6 6 -6 14 -3 16 6 17 -3 18 10
bias 0 -2 3 -3 4 -3 5 -3 6 -2 8 -4 9 2 11 -2 12 -5 13 -4 14 5 16 2 18 23
blocked+broken 0 2 10 -2 17 10 18 -5
blocked+ceiling 13 15 14 -2 18 -2
blocked+close 7 -4 9 11 14 -3
blocked+denied 11 9 13 5 16 -2 18 -8
blocked+dirt 9 9 13 4 16 -4 18 -3
blocked+door 8 8 9 -2 10 13 14 -3 18 -5
blocked+drip 7 -5 9 5
blocked+fall 6 -3 7 -6 9 16 14 -3
blocked+fire 1 -6 12 2 18 6
blocked+flood 7 -6 9 9
blocked+floor 7 -5 9 8 13 -2
blocked+flow 2 3 7 -4 9 4 10 -2
blocked+gas 0 4 18 -2
blocked+heater 9 -2 11 21 18 -11
blocked+help 2 2 13 -2
blocked+injured 9 3 18 -2
blocked+lamp 2 3 9 -2 10 4
blocked+leak 9 6 13 -4
blocked+lift 9 -3 10 -2 12 23 14 -2 18 -7
blocked+move 2 2 9 -2 10 -2 12 3 13 4 14 -2 16 -4 18 8
blocked+much 7 -6 9 6 11 4 12 4 13 -2 18 -2
blocked+news 3 -5 9 6
blocked+nobody 0 2 3 4 11 6 18 -11
blocked+noise 3 -5 9 6 17 8 18 -4
blocked+not-close 8 4
blocked+not-open 8 9 14 -2 18 -2
blocked+not-work 9 -4 10 8
blocked+open 0 2 2 3 3 4 7 -5 9 -3 11 -2 12 -2 14 -6 15 -2 16 -4 17 7 18 9
blocked+paper 18 2
blocked+person 2 3 3 -5 4 -4 9 8 10 -2 17 -2 18 4
blocked+pipe 0 4 18 -2
blocked+power 9 -2 10 14 14 -2 18 -3
blocked+rain 7 -3 9 5
blocked+room 3 -7 9 14 18 -2
blocked+routine 10 3
blocked+safety 9 -3 14 -2 15 26 18 -14
blocked+sewage 7 21 9 -11 16 -2 18 -3
blocked+shock 2 2 13 -2
blocked+street 4 -5 7 -3 9 26 10 4 14 -7 15 -2 16 -2 18 -3
blocked+supposed 1 -3 7 -3 10 11 11 3 14 -4 18 -2
blocked+threat 3 7 18 -5
blocked+vehicle 1 -5 4 -8 9 -2 11 6 18 14
blocked+water 2 2 3 -5 6 -2 7 -9 9 34 10 -2 14 -4 18 -7
blocked+way 9 2 10 3 11 6 18 -6
blocked+we 0 2 3 6 9 2 10 3 14 -2 18 -8
blocked+weapon 3 -5 9 6
blocked+wet 7 -3 9 3
blocked+work 6 -2 9 5 14 -2
body+broken 4 17 9 -7 14 -2
body+entrance 5 6
body+fall 6 10 14 -4
body+injured 4 6 14 -2
body+inside 2 7 13 -2
body+loose 1 -4 6 21 14 -7 16 -2 18 -2
body+masonry 4 10 14 -3 18 -2
body+much 4 5 14 -2
body+not-rise 4 12 9 -5 14 -2
body+person 4 4
body+pinned 5 7
body+railing 6 10 14 -4
body+shock 2 2
body+street 9 -2 14 12 16 -2 18 -2
body+way 1 24 2 -2 4 -2 6 13 9 -2 10 -4 14 -3 16 -5 18 -9
body+we 2 10 13 -3
breathe+cellar 7 -2 9 9 16 -5
breathe+dirt 1 22 16 -11 18 -3
breathe+hiss 0 13 9 -2 18 -3
breathe+person 1 -2 4 30 9 -2 14 -2 18 -15
breathe+pipe 0 13 9 -2 18 -3
breathe+sewage 7 -3 9 13 16 -7
breathe+smell 7 -3 9 13 16 -7
broken+burn 1 -11 2 4 13 8
broken+burnt 1 -8 2 8
broken+cabin 5 -3 10 14 14 -2 16 -3 18 -2
broken+cellar 14 -5 15 5 18 6
broken+close 5 -2 8 17 10 3 14 -12 15 2 16 4 18 -7
broken+collapse 4 -2 14 5
broken+denied 9 -3 10 -2 13 6 14 -4 16 -4 18 15
broken+dirt 8 -6 9 -3 10 -2 13 7 14 -2 15 5 16 16 18 -8
broken+door 1 -2 4 -4 5 -4 6 -2 7 -2 8 31 9 -3 10 -7 11 -2 13 -2 15 -3 16 13 17 -2 18 -7
broken+entrance 3 -2 5 -2 6 -2 7 -2 8 8 9 -2 10 3 14 4 15 -2 16 11 17 -2 18 -3
broken+fall 6 5 8 -2 10 7 13 5 14 -5 18 -3
broken+fire 1 -3 8 5 14 10 16 -2 18 -8
broken+fitting 1 -2 2 -6 6 -2 7 -2 8 -4 9 -3 10 -4 11 -2 13 7 14 21 15 17 16 -8 17 -2 18 -7
broken+floor 5 -2 7 7 9 -7 12 2
broken+flow 7 12
broken+food 5 -2 12 6
broken+furniture 1 -7 2 7 8 -3 10 -2 14 -9 16 17
broken+gas 0 16 7 -3 13 -7 14 5 18 -5
broken+heater 11 18 14 -3 18 -8
broken+help 4 -2 6 2 14 -6 16 9
broken+hold 2 2 14 -4 18 6
broken+hot 2 3
broken+injured 4 -2 14 8 18 -2
broken+intruder 3 -2 8 10 9 -3 10 -2 14 17 15 -2 16 -8 18 -3
broken+key 5 6 9 -2 14 -3 15 21 16 -6 18 -7
broken+lamp 2 2 8 -3 10 37 12 -13 14 -9 16 -3 18 -2
broken+leave 2 6 10 -5 18 2
broken+lift 5 11 7 -2 9 -3 10 4 12 27 14 -9 15 -3 16 -7 18 -8
broken+lightning 2 5
broken+little 6 3 14 -2
broken+lock 5 -2 7 -2 8 28 9 -3 10 -7 14 3 15 10 16 -4 17 -2 18 -12
broken+loose 2 5 6 19 9 -2 10 -3 13 -5 16 -7 18 -2
broken+lying 3 -3 4 -6 6 9 8 -3 10 -2 14 -9 16 23 18 -3
broken+masonry 4 -2 6 -12 7 -2 8 8 9 -2 13 2 14 10 15 -2 16 8
broken+much 6 -2 7 7 8 4 9 -4 10 2 14 -20 16 16
broken+news 8 2
broken+nobody 0 4 18 -2
broken+noise 2 -12 10 16 14 2 16 -3 17 3 18 -3
broken+not-leave 16 7 18 -4
broken+not-open 8 -5 14 7 16 5 18 -3
broken+not-rise 4 12 9 -5 14 -2
broken+not-stop 0 10 7 16 9 -10 13 -4 14 -2 18 -2
broken+old 5 19 12 -11 14 -3 16 -2
broken+open 2 6 6 -2 7 5 8 3 9 -5 10 -6 11 2 14 -7 16 10 17 3 18 -6
broken+paper 10 -3 14 2 15 5 18 3
broken+past 1 -2 11 6 14 14 18 -14
broken+person 3 -2 4 -9 5 7 9 -2 10 5 11 3 12 -5 14 12 15 -2 16 10 18 -11
broken+pest 3 -5 6 -2 16 10
broken+piece 4 -2 6 9 14 12 16 -12 18 -3
broken+pipe 0 5 7 21 9 -4 10 -2 14 -4 18 -4
broken+power 2 13 10 -8 14 -4
broken+railing 6 5 14 11 16 -3 18 -2
broken+room 0 -7 5 -3 8 25 9 13 10 5 11 -2 14 -12 15 -2 16 -4 17 -2 18 -5
broken+routine 3 -2 8 -5 10 -3 11 3 14 8 18 4
broken+safety 10 3
broken+sewage 7 -2 9 7 14 -4
broken+smell 1 -5 2 6
broken+socket 1 -4 8 -2 9 -2 10 34 14 -7 15 -2 16 -4 18 -5
broken+soon 6 8 18 -7
broken+spark 2 5
broken+spill 7 9 9 -8
broken+street 2 8 4 -3 6 -7 7 -2 10 15 13 3 14 11 15 -4 16 -7 18 -5
broken+stuck 2 3
broken+supposed 7 5 9 -6 10 7 14 4 18 -4
broken+threat 15 6 16 -4
broken+trapped 5 9 15 -6 18 -2
broken+tree 2 3 6 22 14 -6 16 -17 18 2
broken+vehicle 4 -5 6 -4 8 -3 13 6 14 -15 16 18 18 9
broken+wall 2 7 3 -4 6 4 10 -5 14 -6 16 5
broken+water 7 11 14 -3 18 -4
broken+way 1 -2 2 -2 4 -2 6 5 7 -2 8 -3 9 -3 14 29 15 -2 16 -3 17 -2 18 -6
broken+we 0 2 2 2 3 -5 5 3 6 -2 11 2 12 5 14 -2 15 3 16 5 18 -9
broken+weapon 3 -5 14 -2 18 11
broken+wire 2 -3 10 5 14 4 17 -2
broken+work 8 2 14 2 16 -4
burn+burnt 1 -6 2 6
burn+cellar 1 7
burn+collapse 1 3 16 -2
burn+dirt 1 14 16 -7
burn+door 1 7
burn+drip 9 6 18 -6
burn+fall 1 6 16 -4
burn+floor 1 4
burn+food 1 -9 10 -2 13 13
burn+furniture 1 -4 2 5
burn+hedge 1 4
burn+help 1 11 10 -9
burn+lamp 1 -4 10 13 18 -3
burn+leak 9 6 18 -6
burn+lying 1 2 10 -2
burn+much 10 5 18 -4
burn+news 1 9 18 -7
burn+nobody 1 -8 9 2 18 7
burn+noise 1 8 13 -7
burn+not-leave 1 8 5 -2 18 -5
burn+old 1 3
burn+open 1 12 10 -3
burn+past 10 5 18 -5
burn+person 1 11 10 5 13 -7 18 -6
burn+room 1 11
burn+routine 10 5 18 -5
burn+safety 1 7
burn+smell 1 7 2 7 13 -10
burn+smoke 1 4 10 -2
burn+socket 1 -7 2 8
burn+street 1 14 14 -3 16 -2 18 -2
burn+stuck 1 6 10 4 13 -5 18 -4
burn+supposed 1 -11 9 3 18 10
burn+tobacco 1 6 16 -3
burn+tree 10 5 18 -5
burn+vehicle 1 -2 9 2 14 -2 18 6
burn+way 1 6 2 -3
burn+we 1 20 5 -2 13 -10 18 -4
burn+wire 1 3 2 -3
burnt+cellar 1 2 2 -2
burnt+dirt 1 33 9 -3 10 -3 14 2 15 -2 16 -13 18 -4
burnt+door 10 10 14 -2 18 -2
burnt+entrance 2 -3 10 5
burnt+fall 14 6 18 -2
burnt+floor 10 2
burnt+furniture 1 -8 2 8
burnt+heater 0 4 11 -3
burnt+hot 1 2
burnt+ill 0 2
burnt+lamp 2 -2 10 24 14 -3 18 -7
burnt+much 1 4
burnt+noise 1 2 2 -2
burnt+old 1 2
burnt+paper 1 -7 14 6 16 -5 18 14
burnt+person 2 2
burnt+power 10 2
burnt+smell 1 12 16 -6
burnt+socket 1 -5 2 15 10 -4
burnt+spark 2 5
burnt+street 14 6 18 -2
burnt+way 1 9 16 -5
burnt+we 1 19 16 -3 18 -9
burnt+wire 2 2
burst+cellar 7 21 9 -6 14 -5
burst+close 7 -4 14 6
burst+dirt 7 2 9 -2
burst+door 7 -6 14 6
burst+fallen 18 2
burst+fitting 7 3 9 -2
burst+floor 7 2 9 -2
burst+gas 2 -2 13 3
burst+gush 7 10 9 -5 14 -3
burst+heater 7 22 11 -14 14 -2
burst+help 7 6 11 -5
burst+hot 7 4 14 -4
burst+hotWater 7 6 9 23 11 -4 14 -7 18 -11
burst+little 9 2 14 -2
burst+loose 7 3
burst+masonry 6 19 14 -11 18 -5
burst+much 6 22 9 -2 10 -2 14 -6 17 -2 18 -4
burst+news 6 4 7 4 18 -3
burst+nobody 14 -4 18 6
burst+noise 7 6 11 -3 17 -2
burst+not-move 7 4 14 -4
burst+not-open 5 2
burst+old 7 10 9 -7 14 -3
burst+paper 2 -2 7 -11 9 3 13 2 18 13
burst+past 7 -13 9 10 14 12 18 -5
burst+person 7 2 9 -2 14 -2
burst+piece 7 -4 14 7
burst+pipe 7 5 9 -10 11 -3 14 14 18 5
burst+room 7 5 9 -2 14 -2
burst+routine 11 -5 14 5
burst+sewage 7 13 9 -2
burst+smell 7 9 9 -2
burst+soon 6 3
burst+spark 2 -2 13 3
burst+squeak 6 22 10 -2 14 -7 18 -4
burst+street 6 -2 7 12 9 -10 10 -2 14 16 16 -2 18 -5
burst+stuck 7 8 14 -6
burst+surface 7 2 14 -2
burst+threat 9 8 18 -8
burst+tree 6 2
burst+vehicle 6 3
burst+wall 7 -9 14 10
burst+water 7 16 9 -9 14 -2 18 -3
burst+way 7 11 9 -11
burst+we 9 2 14 5 18 -6
burst+work 7 -6 14 6
cabin+calling 5 4 12 -3
cabin+cellar 5 -2 14 5 16 -2
cabin+close 5 -2 12 7 16 -4
cabin+cold 12 -2 16 5
cabin+denied 5 -2 10 -6 12 9
cabin+dirt 16 3
cabin+door 12 -4 14 5
cabin+fall 5 -2 12 -6 14 7 16 4
cabin+fire 1 12 12 -9
cabin+fitting 12 -6 16 7
cabin+floor 14 5
cabin+gas 0 -5 16 6
cabin+help 5 -7 12 -5 18 14
cabin+inside 5 10 12 -9
cabin+key 12 -2 15 6
cabin+lamp 5 -4 10 -5 12 19 18 -2
cabin+lift 0 -3 3 -2 4 -2 5 4 6 -2 7 -4 11 -2 12 5 13 -2 16 10 17 -3 18 5
cabin+masonry 5 -2 6 -2 14 8 16 -2
cabin+move 5 2
cabin+much 5 -2 12 7 16 -4
cabin+nobody 5 3 12 -2 18 -2
cabin+noise 5 -2 6 -2 14 9 16 -2
cabin+not-leave 5 6 12 -4
cabin+not-move 5 14 10 -2 12 -8
cabin+not-work 5 2 12 -2
cabin+open 5 -2 6 -2 14 8 16 -2
cabin+paper 12 6 18 -4
cabin+person 4 -2 5 2 6 -2 7 -4 10 3 12 -3 16 7 17 -2 18 7
cabin+power 10 12 12 -6 18 -5
cabin+railing 5 -2 12 7 18 -3
cabin+ringing 5 18 12 -10 16 -2 18 -2
cabin+routine 0 -3 5 -2 12 -3 16 12 18 -2
cabin+safety 12 -3 14 5
cabin+smell 0 -5 12 -13 16 25 18 -2
cabin+spark 2 10 12 -7
cabin+squeak 12 -3 14 5
cabin+street 12 -2 15 6
cabin+stuck 5 2
cabin+supposed 12 2
cabin+tobacco 5 -2 9 -2 12 -5 16 13 18 -2
cabin+trapped 5 4 12 -3
cabin+water 7 -5 9 5 16 4
cabin+we 5 12 10 -5 12 -15 14 3 16 -4 18 14
cabin+wet 9 2
calling+cellar 17 10 18 -5
calling+close 0 -8 17 9
calling+denied 9 7 10 -2 17 -2
calling+fall 17 5 18 -4
calling+gas 0 -6 17 6
calling+help 3 -3 4 6 5 10 12 -5 17 -4
calling+lift 4 -8 5 30 12 -10 17 -6 18 -2
calling+little 17 5 18 -4
calling+news 4 -2 5 7 12 -3
calling+noise 17 9 18 -6
calling+person 3 -2 4 4 5 15 9 -2 10 -2 11 -2 12 -7 14 -2 16 -3 17 23 18 -14
calling+pipe 7 -2 9 40 10 -4 14 -3 15 -2 17 -11 18 -9
calling+power 9 7 10 -2 17 -2
calling+room 3 -5 4 12 5 -4 17 4 18 -4
calling+routine 17 5 18 -4
calling+tobacco 9 -2 14 -2 16 -4 17 20 18 -5
calling+wall 4 10 5 -3 17 -3
calm 0 -9 1 -7 2 -7 3 -9 4 -9 5 -7 6 -5 7 -5 8 -7 9 4 10 5 11 3 12 -4 13 -4 14 10 15 6 16 5 17 2 18 39
caving+ceiling 6 2
caving+fall 6 19 14 2 16 -6 18 -2
caving+little 6 -8 14 8
caving+much 6 4 18 -2
caving+noise 6 5 16 -4
caving+paper 6 7 16 -4
caving+street 6 -8 14 8
caving+way 6 11 16 -7
caving+we 6 2
ceiling+cellar 2 6 6 -3 7 -3 10 -2 14 23 16 -3 18 -11
ceiling+close 2 3
ceiling+collapse 6 11 14 -6
ceiling+crack 7 -2 14 20 18 -6
ceiling+dirt 0 -5 4 -2 14 -8 16 29 18 -5
ceiling+drip 7 14 9 -10 14 -2
ceiling+entrance 10 3
ceiling+fall 6 23 7 3 14 -16 16 -2
ceiling+fire 1 8 14 -5 16 5 18 -2
ceiling+flood 7 -2 9 -5 14 6 16 3
ceiling+flow 1 5 2 2 7 4 9 -8
ceiling+gas 0 -3 2 -2 14 2 17 -2 18 9
ceiling+gush 7 2
ceiling+help 17 6 18 -6
ceiling+ill 0 -3 16 4
ceiling+injured 16 6 18 -2
ceiling+lamp 1 5 2 16 7 -14 10 9 14 -6 18 -2
ceiling+leak 2 18 7 -7 9 -4 10 -4 14 2 18 -2
ceiling+little 2 2
ceiling+loose 1 4 2 3 7 10 9 -2 10 -2 14 -17 16 8
ceiling+masonry 6 13 14 -9
ceiling+meter 2 -2 14 9 18 -4
ceiling+much 0 -3 7 8 9 -7 14 4 16 3
ceiling+nobody 9 -3 10 3 14 4 18 -3
ceiling+old 2 -2 7 -9 14 16
ceiling+paper 6 6 14 -9 16 6
ceiling+past 9 -3 14 6 18 -3
ceiling+person 0 -2 7 9 14 7 17 3 18 -8
ceiling+piece 6 12 14 -9
ceiling+rain 2 8 7 27 9 -6 10 -3 14 -9 18 -6
ceiling+room 0 -4 1 5 2 -2 6 13 7 20 9 -12 10 4 14 -13 16 -3 17 -3 18 2
ceiling+routine 7 -2 14 26 16 -2 18 -15
ceiling+smell 0 -5 16 7
ceiling+smoke 1 13 2 -4 6 -6 16 -3
ceiling+spark 2 -10 6 14 14 -2
ceiling+street 6 -7 14 -7 16 15
ceiling+surface 6 -2 7 -4 9 -4 14 20 16 -2 18 -4
ceiling+tree 6 -7 14 -7 16 15
ceiling+vehicle 14 2
ceiling+wall 6 -3 14 5
ceiling+water 2 5 6 -2 7 4 9 -11 10 -2 14 10 18 -2
ceiling+way 1 7 6 -3 14 6 16 -5
ceiling+we 0 -3 6 -4 16 13 17 7 18 -10
ceiling+wet 7 8 9 -3 14 -2
ceiling+wire 2 12 6 -8 10 9 14 -5 16 -2
ceiling+work 10 -2 14 23 18 -10
cellar+close 7 -6 14 13 16 -9 18 9
cellar+collapse 4 9 14 -3 15 -2
cellar+denied 9 4
cellar+dirt 4 7 7 -2 14 -2 16 8 18 -7
cellar+door 1 -3 4 -2 5 12 7 -5 8 -6 9 -2 12 -4 13 -2 14 24 15 -2 16 -6 17 -3 18 4
cellar+drip 7 -3 9 14 18 -3
cellar+entrance 14 12 18 -6
cellar+fall 0 -4 6 7 14 -6 16 7
cellar+fallen 3 -2 4 15 5 -2 16 -2 18 -6
cellar+fire 1 25 13 -2 16 -2 18 -11
cellar+fitting 5 12 14 -11
cellar+flood 7 24 9 -2 14 -3 16 -3 18 -6
cellar+floor 2 -2 5 -3 7 -12 9 -3 12 -6 14 35 15 -2 16 9 17 -2 18 -10
cellar+flow 7 10 9 -9
cellar+food 1 2 10 -2
cellar+gas 0 16 16 6 18 -9
cellar+heater 7 -4 11 4
cellar+help 4 17 7 -3 9 -6
cellar+hold 12 -3 18 9
cellar+hot 1 2 2 -2 7 4 14 -4
cellar+inside 1 2 2 -2 9 -4 16 6 18 -2
cellar+intruder 14 -2 15 21 18 -9
cellar+key 15 9 18 -3
cellar+lamp 1 -2 10 27 14 -3 16 -2 18 -7
cellar+leak 7 -5 9 8 11 5 18 -6
cellar+leave 5 7 10 5 14 -3 18 -5
cellar+lift 5 -3 7 -3 12 21 16 -3 18 -5
cellar+lit 10 7
cellar+little 1 2 7 15 11 2 14 -3 18 -11
cellar+loose 2 4 5 -2 7 -2 12 4 14 11 16 -7 18 -3
cellar+lying 2 4 4 6 7 -2 9 -2 10 -2 11 -2 14 -6 15 -3 16 24 18 -9
cellar+masonry 6 3 15 -3 16 -2 18 4
cellar+meter 2 -9 7 -7 9 -9 10 -2 14 3 16 3 18 28
cellar+much 1 3 4 -3 5 9 6 2 7 9 9 -2 18 -12
cellar+news 3 -2 4 8 15 2 18 -7
cellar+noWater 7 -3 9 32 10 -2 14 -4 16 -4 18 -6
cellar+nobody 12 8 14 -2 16 -5 18 4
cellar+noise 1 4 2 -4
cellar+not-close 5 7 14 -5
cellar+not-hold 12 11 18 -4
cellar+not-leave 5 4 14 -3
cellar+not-move 7 -3 12 4 15 -4 18 5
cellar+not-open 7 -6 9 5 15 4 18 -2
cellar+old 7 6 9 5 14 -4 18 -2
cellar+open 1 8 4 3 7 -7 9 -3 15 4 16 6 18 -5
cellar+paper 7 11 8 -2 10 -2
cellar+past 7 -3 9 -2 11 4 15 -5 16 -4 18 12
cellar+person 1 2 2 -2 3 -4 4 5 5 -6 7 -4 9 4 10 3 11 -2 12 2 16 -8 17 2 18 12
cellar+pest 7 -2 14 -3 16 24 18 -8
cellar+pipe 7 2 9 32 10 -2 11 -2 14 -7 15 -2 16 -2 18 -11
cellar+power 10 22 14 -3 16 -4 18 -6
cellar+rain 7 12 9 -12
cellar+ringing 4 16 18 -9
cellar+room 0 -5 1 -2 5 5 7 -9 9 9 10 -2 11 -2 14 -5 16 2 18 17
cellar+routine 7 -8 9 2 10 -2 14 2 15 7 18 3
cellar+safety 5 -2 12 -4 14 6 15 6 18 -4
cellar+sewage 0 -2 2 -2 7 2 9 13 14 -2 16 3 18 -3
cellar+smell 0 14 2 -3 5 -2 7 3 9 -2 10 -3 11 -2 12 -2 13 -2 14 -7 15 -2 16 27 17 -2 18 -12
cellar+smoke 1 13 4 -4 16 -2
cellar+socket 10 7 18 -2
cellar+spark 1 3 2 4
cellar+spill 7 -8 11 7 16 -5 18 8
cellar+squeak 5 11 6 2 12 -5 14 -7
cellar+stop 7 -2 9 9 14 -5 15 3 16 -2 18 4
cellar+street 4 4 7 11 9 -12 15 3
cellar+stuck 5 -11 13 -2 14 38 16 -3 18 -12
cellar+sulphur 0 2
cellar+supposed 9 2
cellar+surface 14 3 16 12 18 -5
cellar+threat 3 -2 7 -2 8 -2 9 -3 13 5 14 2 18 6
cellar+tobacco 0 19 14 6 16 -17 18 -4
cellar+trapped 5 11 7 -2
cellar+tree 6 4 14 -4 16 6 18 -5
cellar+vehicle 14 -3 15 13 18 -4
cellar+wall 14 24 16 -5 18 -8
cellar+water 1 -2 2 -4 5 -2 7 43 9 -23 10 -3 11 -2 15 -4 16 -2 17 -2 18 8
cellar+way 1 -2 3 -2 4 5 16 -5 18 11
cellar+we 3 -3 4 3 5 12 6 -2 7 10 8 -2 9 -4 10 -3 11 -2 12 -3 14 7 15 -2 16 -2 17 -3 18 -2
cellar+weapon 3 -8 4 5 10 16 18 -10
cellar+wet 0 -5 7 -3 9 -2 14 -4 16 28 18 -7
cellar+wire 2 12 6 -4 10 -2
cellar+work 7 5 14 5 18 -6
close+cold 5 18 11 -2 14 -3 18 -6
close+denied 10 7 18 -2
close+dirt 4 -2 5 -3 7 2 8 -5 9 4 12 3 14 -2 16 -5 18 11
close+door 1 -2 5 21 6 -2 7 -5 8 4 9 -3 10 -4 12 2 14 -2 15 -4 16 -3 17 -3 18 7
close+entrance 5 -3 8 -4 10 4 14 -11 15 -3 17 22 18 5
close+fall 6 -4 10 2 14 17 18 -10
close+fallen 4 -2 9 9 18 -6
close+fitting 5 -6 8 -3 14 24 15 7 16 -2 18 -10
close+flood 7 -3 9 4
close+flow 0 2 2 2
close+gas 10 -2 17 6 18 3
close+gush 7 8 9 -2 14 -2 18 -2
close+heater 11 10 18 -6
close+hedge 10 -2 14 7 16 -2
close+help 5 -2 10 2 11 2 12 8 14 -8 18 4
close+hot 11 9 18 -6
close+inside 5 2
close+lamp 5 -2 10 4 14 5 16 -3
close+lift 12 17 14 -7 16 -3 18 -4
close+little 10 -2 14 -3 15 11
close+lock 5 -2 6 -2 8 12 9 -2 10 -4 14 -8 15 8 16 -2 17 -2 18 8
close+loose 2 3 14 9 16 -6
close+masonry 6 -6 14 11 16 -5
close+much 5 2 7 4 9 -3 11 3 16 -3 18 5
close+nobody 11 2 12 8 14 -6 18 -2
close+not-open 8 -5 16 6
close+not-work 11 3 18 -2
close+open 6 2 14 4 16 -6
close+paper 6 -8 10 -2 14 6 18 6
close+past 4 -2 9 6 18 -4
close+person 4 -2 9 9 12 3 16 -3 18 -5
close+pipe 0 2 7 -2
close+room 5 -4 6 -6 7 2 8 11 14 5 16 -7 18 7
close+routine 7 -8 14 8
close+smell 0 5 16 -2
close+socket 8 -2 10 4
close+soon 6 2
close+squeak 10 -2 14 -3 15 11
close+street 7 -2 9 4 12 5 14 -2
close+supposed 7 -4 9 7
close+surface 16 12 18 -2
close+tobacco 16 9
close+tree 5 5 10 -2 14 5 16 -3 18 -4
close+wall 6 -6 14 12 16 -2 18 -2
close+water 7 -6 9 5 14 4 18 -2
close+way 14 6 16 -5
close+we 1 -2 3 -2 4 -2 5 11 6 -2 7 -4 8 -3 10 -2 15 -2 16 4 17 11 18 -7
close+wire 10 27 14 -3 16 -2 18 -13
close+work 5 -2 7 -6 12 7 14 10 18 -3
cold+fall 0 -2 11 10
cold+fire 1 -3 11 8
cold+fitting 8 -6 14 6
cold+floor 7 2 9 -2
cold+flow 7 -9 9 16
cold+gas 0 -2 9 -6 11 9
cold+gush 7 -4 9 4
cold+heater 0 -2 2 -4 11 21 18 -4
cold+help 0 -2 11 10 18 -3
cold+hold 11 -2 13 6 18 -2
cold+hot 0 -2 7 -7 9 13 11 2 18 -3
cold+hotWater 9 -6 11 10
cold+lamp 2 -5 11 6
cold+lift 12 -2 16 5
cold+little 1 -3 7 -2 9 5 11 12 17 -2 18 -2
cold+much 7 -6 9 8 11 9 14 -2 18 -4
cold+noise 1 -3 11 8 17 -2
cold+not-close 8 -8 14 8
cold+open 7 2 9 -2
cold+person 0 -3 1 -3 8 -4 11 10 13 3 14 4 16 2 18 -3
cold+pipe 0 -2 11 4
cold+power 0 -2 9 -6 11 9
cold+room 3 -2 8 -5 9 -2 10 -3 11 37 16 -2 17 -2 18 -12
cold+spark 2 -5 11 6
cold+tobacco 12 -2 16 5
cold+water 0 -2 7 -7 9 10 10 -2 11 12 14 -2 17 -2
cold+way 13 3
cold+we 1 -5 7 -4 9 2 11 32 17 -2 18 -15
cold+wet 7 -6 9 6
collapse+dirt 6 -5 16 7
collapse+door 4 -5 13 5
collapse+fall 1 2 14 14 16 3 18 -10
collapse+fallen 4 -5 13 5
collapse+fitting 14 8 18 -2
collapse+little 9 4 18 -2
collapse+lying 4 9 14 -3 15 -2
collapse+open 4 6 14 -2
collapse+paper 6 8 14 -6
collapse+past 4 -7 13 8
collapse+person 4 17 13 3 14 -4 15 -2 16 -3 18 -4
collapse+piece 4 -2 14 5
collapse+street 4 4 14 5
collapse+tobacco 1 6 16 -3
collapse+tree 6 -5 16 7
collapse+vehicle 14 17 18 -9
collapse+way 4 5 16 -2
collapse+we 9 4 18 -2
crack+fall 6 -6 14 8
crack+floor 14 5
crack+little 6 -2 14 9 18 -2
crack+loose 2 -2 6 13 12 -3 14 -2 16 -3
crack+masonry 6 -7 14 20 16 -2 18 -5
crack+much 6 5 12 -3 14 9 16 -5
crack+open 6 8 14 -7
crack+person 2 -2 6 -5 14 8
crack+street 14 12 18 -5
crack+wall 2 -3 6 -9 14 27 16 -3 18 -4
denied+dirt 13 6 16 13 18 -11
denied+drip 9 4 18 -2
denied+fall 2 -3 13 6 18 -2
denied+fire 1 -2 2 -4 13 10 18 -2
denied+fitting 7 -5 9 8 14 -2
denied+flood 16 2
denied+floor 7 -3 9 5 14 -2
denied+gas 1 -2 2 -4 10 3 13 8 18 -4
denied+heater 11 26 18 -14
denied+help 10 8
denied+lamp 5 -2 10 24 12 5 14 -2 18 -16
denied+leak 7 -5 9 9 14 -2
denied+lift 5 -2 10 -6 12 9
denied+little 7 -2 9 2 14 -2 15 13 18 -6
denied+lock 15 9 18 -4
denied+meter 10 2
denied+move 13 6 16 -2
denied+much 10 9 18 -8
denied+noWater 9 5 13 2
denied+nobody 9 -6 11 7 18 2
denied+noise 17 20 18 -11
denied+open 10 2
denied+paper 2 -2 10 5 13 5 18 -3
denied+person 5 -2 10 -10 12 7 16 6 18 3
denied+pipe 9 8 10 -2 17 -2
denied+power 9 5 10 -11 17 -2 18 15
denied+room 9 3
denied+routine 9 4 14 -3 16 2 18 2
denied+shock 1 -2 2 -4 13 9 18 -2
denied+smell 16 7 18 -5
denied+street 18 3
denied+stuck 10 2 18 -2
denied+supposed 9 -6 11 6 16 6
denied+tree 18 3
denied+vehicle 9 -3 11 4 18 2
denied+way 9 -6 11 7 18 2
denied+we 5 -2 10 -5 11 -2 12 8 14 -2 18 8
denied+wet 7 -3 9 5
denied+work 10 6 18 -6
dirt+door 1 14 3 -5 8 -3 18 -2
dirt+entrance 6 -2 8 -6 14 -5 15 -2 16 27 18 -5
dirt+fall 6 5 9 -4 14 -5 16 25 18 -9
dirt+fallen 4 5 5 -2 9 5 16 -2 18 -5
dirt+fire 1 17 4 -2 16 -4 18 -3
dirt+fitting 12 -7 16 12
dirt+flood 7 -19 9 5 14 -2 16 26 18 -2
dirt+floor 7 -2 9 -2 14 4 16 17 18 -8
dirt+flow 0 -3 7 -7 9 9 16 5 18 -2
dirt+furniture 1 3 18 -2
dirt+gas 0 4 9 -2 16 8 18 -7
dirt+gush 7 4 9 -3
dirt+heater 7 12 9 -6 11 11 16 -12 18 -2
dirt+help 3 2 14 4 16 10 18 -5
dirt+hot 1 13 3 -4 9 8 16 -7 18 -5
dirt+ill 0 -3 16 4
dirt+injured 4 -3 16 2 18 8
dirt+inside 5 9 18 -4
dirt+key 15 6 16 -4
dirt+lamp 10 3 16 -2
dirt+lifeless 4 8 16 -8
dirt+lift 12 6 16 2 18 -2
dirt+loose 9 11 16 -3 18 -3
dirt+lying 4 10 9 -7
dirt+masonry 1 -2 6 9 8 -3 9 -2 12 7 14 -6 16 13 18 -7
dirt+much 0 -2 7 -5 12 2 14 -2 16 25 18 -12
dirt+news 1 5 3 -4
dirt+nobody 1 -8 6 -2 11 -2 16 28 18 -7
dirt+noise 6 -5 16 13
dirt+not-breathe 4 -3 16 6
dirt+not-open 5 7 6 -2 14 23 16 -10 18 -9
dirt+not-work 1 5 4 4 5 5 16 -7 18 -3
dirt+old 14 -4 16 7
dirt+open 6 6 14 -6
dirt+paper 1 -5 3 -3 9 -3 10 -2 14 4 15 8 16 -8 18 15
dirt+past 4 -2 9 4 16 2 18 -3
dirt+person 3 3 4 -2 5 -2 6 7 7 -2 14 -5 16 7 17 2
dirt+pest 16 10 18 -4
dirt+piece 6 -4 14 -7 16 15
dirt+pinned 5 9 16 -2 18 -3
dirt+pipe 7 -4 9 4
dirt+power 10 -8 16 19 18 -3
dirt+rain 7 -4 9 7 16 -3
dirt+room 1 -2 5 -2 9 -2 10 -2 11 -2 16 26 18 -12
dirt+routine 6 -2 7 -3 9 -3 12 10 14 -4 16 14 18 -6
dirt+sewage 9 10 16 -2 18 -2
dirt+smell 0 3 1 -2 4 -3 9 -2 11 9 16 11 18 -8
dirt+smoke 1 12 16 -11
dirt+soon 14 -5 16 6
dirt+spill 9 -3 16 2 18 2
dirt+squeak 14 9 18 -8
dirt+stop 0 -3 9 -2 16 15 18 -7
dirt+street 1 3 4 -3 7 -5 9 8 14 -4 18 10
dirt+stuck 7 -2 16 17 18 -7
dirt+supposed 9 2 14 -7 16 16 18 -7
dirt+threat 3 -3 15 8 16 -8 18 4
dirt+trapped 5 7 18 -4
dirt+tree 11 -2 16 15 18 -8
dirt+vehicle 4 -3 16 -3 18 12
dirt+wall 1 8 12 11 14 -3 16 -6 18 -2
dirt+water 7 6 11 -2 16 6
dirt+way 0 2 3 -2 7 -8 9 16 10 -2 14 -5 16 18 17 -2 18 -11
dirt+we 0 -4 1 10 3 3 5 6 6 -3 7 -6 8 -3 9 2 10 -2 12 2 13 -2 14 2 16 -9 17 -3 18 9
dirt+wet 7 14 9 -8 11 -3 14 -3 16 4
dirt+wire 16 7
dirt+work 9 11 16 4 18 -9
door+entrance 1 -2 4 -2 5 -2 6 -2 7 -2 8 18 9 -2 10 -4 14 12 15 -3 16 -3 17 2 18 -4
door+fall 0 -2 10 -2 14 33 16 -2 18 -16
door+fallen 1 -2 4 10 18 -4
door+fire 1 8 18 -8
door+fitting 1 6 2 -3 5 -5 12 6 17 -5 18 10
door+floor 12 -3 14 9
door+flow 7 15 9 -10 13 3 17 -2 18 -3
door+food 4 7 18 -3
door+gas 10 -2 18 4
door+hedge 10 -2 14 7 16 -2
door+help 3 -10 5 4 11 7 12 4 14 10 18 -6
door+hold 5 -2 6 25 12 -4 14 -6 18 -3
door+hot 1 16 2 -5 3 -3 16 -4
door+ice 6 8 14 -2
door+inside 5 9 12 5 14 -8 17 -5 18 7
door+intruder 8 27 14 -11 17 -2 18 -3
door+key 5 -4 8 -13 9 5 14 -4 15 2 16 4 17 -2 18 21
door+lamp 5 -3 10 7 14 7 16 -4
door+leak 13 2
door+leave 5 8 14 -2 18 -4
door+lift 5 10 8 -2 12 9 14 -9
door+little 13 9 14 -2 18 -4
door+lock 5 -3 6 -2 8 11 10 -6 14 -2 15 -4 18 13
door+loose 1 -2 2 -2 5 -2 9 -3 14 29 15 -2 16 -2 17 -2 18 -8
door+lying 4 -6 14 -3 16 21 18 -4
door+masonry 6 -2 8 -5 14 -3 16 10
door+much 4 5 6 5 7 6 8 -4 9 2 14 -13 17 10 18 -8
door+news 1 6 3 -4 8 -3 14 4 15 3 18 -2
door+nobody 5 -11 7 2 12 13
door+noise 5 -6 12 5 14 -4 17 18 18 -5
door+not-close 1 -2 8 -12 12 7 13 3 14 18 16 -2 17 -4
door+not-hold 8 10 18 -2
door+not-leave 5 12 14 -2 18 -7
door+not-open 1 -2 4 -3 5 15 7 -2 8 -2 9 -3 10 -3 11 -2 12 -4 13 6 14 -6 15 6 16 2 17 -2 18 2
door+not-rise 1 -2 4 10 18 -4
door+not-work 5 15 10 -3 11 -2 12 -3 13 -3 14 9 15 -2 18 -4
door+old 1 -3 14 -2 16 20 18 -8
door+open 5 -9 8 -4 12 8 14 13 18 -3
door+paper 1 4 8 -2 10 -3 13 2 14 4 18 -2
door+past 4 -5 13 5 15 5 18 -4
door+person 0 -2 1 -5 3 -3 5 17 7 -2 9 -3 10 -2 11 -2 12 -3 13 2 14 -3 15 -2 16 12 17 -2 18 -4
door+pinned 5 3
door+power 9 -2 10 14 14 -2 18 -3
door+ringing 1 11 15 -6 17 -2
door+room 3 -9 4 3 5 5 8 7 9 -3 10 -3 11 10 12 -2 13 -2 14 13 15 -3 17 -3 18 -8
door+routine 7 -6 14 3 15 4 18 4
door+safety 5 -2 12 -5 14 6 17 4
door+shock 2 6 14 -2
door+smell 2 4 7 -3
door+smoke 1 5 16 5 18 -2
door+spark 1 9 2 -6
door+squeak 1 -2 5 6 6 -2 8 -3 10 -3 12 -5 14 -9 15 -2 16 -2 17 36 18 -7
door+stop 14 -4 15 3 18 7
door+street 6 25 12 3 14 -13 16 -2 18 -4
door+stuck 5 3 7 -2 13 9 14 7 16 -2 18 -6
door+surface 1 7 16 -5
door+threat 3 3 8 -3 14 12 18 -7
door+tobacco 8 -2 16 4
door+tree 5 5 7 -2 9 4 10 -2 14 6 16 -2 18 -7
door+vehicle 4 -7 5 -2 14 -4 15 24 16 5 17 -2 18 -12
door+water 14 5 18 -3
door+way 1 7 3 -4 8 2 16 12 17 -3 18 -8
door+we 1 8 3 -8 4 -2 5 17 6 -2 7 -3 8 -3 9 -3 11 -2 14 -3 15 5 16 -4 17 6 18 -6
door+wire 6 2
door+work 5 -2 7 -6 12 7 14 11 18 -3
drip+fall 2 2 9 3 18 -2
drip+floor 7 -4 9 10 16 -4
drip+food 9 2
drip+heater 9 -11 11 18 18 -2
drip+help 9 2
drip+leak 9 19 16 -5 18 -8
drip+little 9 -3 11 15 16 -5
drip+loose 7 6 9 -2 14 -2
drip+not-stop 7 -2 9 10 18 -2
drip+open 7 -4 9 10 16 -5
drip+person 2 2 9 9 18 -6
drip+pipe 7 -2 9 7 11 7 16 -5 18 -2
drip+room 7 4 9 4 11 6 14 -2 18 -3
drip+socket 2 14 9 -5 10 -3
drip+street 9 -6 11 6
drip+supposed 11 6 18 -5
drip+vehicle 9 8 18 -7
drip+water 2 4 9 9 14 -2 16 -6
drip+we 9 -6 11 8
drip+wet 7 -5 9 7
drip+work 7 -2 9 2
entrance+fall 4 29 8 4 14 -12 15 -4 18 -11
entrance+fire 1 6 8 6 14 -4 16 -2 18 -5
entrance+floor 15 24 16 -2 17 -2 18 -8
entrance+flow 3 -2 9 -2 17 10 18 -3
entrance+furniture 8 -2 14 -7 16 14
entrance+gas 8 -6 14 -3 16 6 17 6
entrance+heater 8 -6 17 6
entrance+help 14 -2
entrance+ice 6 15 13 -2 14 -2
entrance+intruder 3 20 8 6 14 -10 16 -5 18 -2
entrance+key 6 -2 8 10 9 -2 10 -3 11 -2 14 -7 15 23 16 -3 17 -2 18 -4
entrance+lamp 2 -2 8 -3 10 24 14 -3 16 -4 18 -3
entrance+lock 8 13 10 -4 14 -3
entrance+loose 6 17 14 -8 16 -7
entrance+lying 8 -5 10 -2 14 -6 16 21
entrance+masonry 6 14 8 19 14 -16 16 -6 18 -5
entrance+much 14 5 17 10 18 -8
entrance+nobody 8 2
entrance+noise 8 -12 17 13
entrance+not-close 8 13 14 -9 17 9
entrance+not-leave 16 7 18 -4
entrance+not-open 8 -4 15 8 16 5 18 -2
entrance+not-work 6 3 8 3 10 -2 14 -3 15 10 18 -3
entrance+open 6 -2 8 22 9 -2 10 -2 14 25 15 -13 16 -5 17 -2 18 -12
entrance+paper 14 -3 16 2 18 6
entrance+past 8 2
entrance+person 1 2 3 4 4 22 5 -2 6 -2 9 -3 10 -3 14 -4 15 -6 16 -5 17 2
entrance+pest 16 5 18 -2
entrance+pinned 5 6
entrance+pipe 3 -2 17 7 18 -2
entrance+power 10 2
entrance+room 8 -2 10 2 14 -3 17 5
entrance+routine 8 -3 10 -2 14 16 15 -2 16 -2 18 -3
entrance+safety 14 -7 17 6
entrance+socket 8 -2 10 4
entrance+soon 18 4
entrance+squeak 6 -2 8 -4 10 -3 14 25 15 -3 16 -2 17 3 18 -6
entrance+street 8 2
entrance+supposed 14 5
entrance+surface 14 12 15 -2 18 -3
entrance+threat 3 7 18 -3
entrance+tree 6 5 16 -4
entrance+vehicle 8 -3 14 -2 16 12 18 -4
entrance+water 3 -2 17 7 18 -2
entrance+way 8 -2 14 8 16 4 18 -8
entrance+we 5 -3 8 2 14 -14 15 15 16 2 17 16 18 -11
entrance+weapon 3 9 17 -2 18 -3
entrance+work 8 15 10 -2 14 6 15 -2 16 -2 18 -9
fall+fire 1 -2 2 -4 13 9 18 -2
fall+fitting 1 -2 5 11 6 -10 14 20 18 -9
fall+floor 6 -4 14 4
fall+flow 7 -4 9 4
fall+food 14 13 18 -8
fall+furniture 1 -2 14 28 16 -3 18 -10
fall+gas 0 12 2 -3 6 -5 13 5 14 -2 18 -3
fall+gush 7 10 9 -6
fall+heater 0 -2 11 18 14 -2 18 -4
fall+hedge 6 4 16 -3
fall+help 2 -5 6 -2 14 -2 15 6 16 2 18 4
fall+ice 6 2
fall+injured 14 -4 16 -4 18 10
fall+inside 5 -5 6 4 12 5
fall+intruder 14 2
fall+key 2 -5 8 8 15 2
fall+lamp 6 -2 10 21 13 2 14 -3 16 -2 18 -6
fall+leave 14 8 18 -6
fall+lift 5 4 6 -7 12 -2 14 5 16 3
fall+lightning 2 3
fall+little 6 -14 14 29 18 -8
fall+lock 8 3
fall+loose 6 17 14 -5 16 -4 18 -2
fall+lying 2 2 6 5 12 -2 14 13 16 -6 18 -6
fall+masonry 0 -2 6 23 11 -2 14 7 16 -13 18 -3
fall+move 0 6 14 -6
fall+much 3 2 7 -3 9 2 13 -3 14 2 16 8 18 -3
fall+nobody 16 8 18 -4
fall+noise 3 4 5 4 6 -6 7 5 9 -5 12 -6 14 2 16 3 17 -3 18 6
fall+not-leave 5 10 14 -2 18 -4
fall+not-stop 6 -2 7 4
fall+open 3 2 5 2 7 2 8 2 9 -2 11 2 12 -4 14 2 15 -2 16 -7 17 -5 18 12
fall+paper 2 -2 6 6 9 -2 13 3 14 7 16 -4
fall+person 0 3 3 2 4 12 5 -4 6 -12 9 -2 10 2 12 -2 14 20 15 -3 16 -10 17 -2 18 -2
fall+piece 0 4 6 12 14 -12
fall+pipe 0 28 6 -5 7 21 9 -2 10 -2 11 -2 14 -12 16 -2 17 -2 18 -14
fall+railing 6 14 14 -6 18 -2
fall+room 0 -3 1 3 6 -9 7 -4 10 3 11 3 14 13 17 2 18 -6
fall+routine 6 -2 7 -3 9 8 12 -7 14 -2 16 4 18 8
fall+safety 17 4 18 -3
fall+shock 2 -2 13 6
fall+smell 12 -7 16 8
fall+smoke 1 9 16 -5
fall+socket 2 5 8 -3 10 6 11 -3 14 -2
fall+soon 6 5 7 -2 9 3 10 2 14 7 18 -4
fall+spark 11 -3 15 6
fall+street 0 5 2 2 3 5 6 -8 9 -2 10 -2 12 -3 13 2 14 25 15 -2 16 -7 18 -10
fall+stuck 5 9 12 -7
fall+supposed 4 -5 5 -3 10 6 12 2 14 -7 15 -2 16 2 18 14
fall+surface 6 3 14 12 16 -2 18 -5
fall+threat 3 -7 6 15 18 -6
fall+tobacco 1 6 16 -3
fall+tree 6 18 14 -4 16 -4 18 -3
fall+vehicle 4 7 5 -2 6 3 10 -2 13 4 14 8 15 -3 16 -3 18 -8
fall+wall 6 28 10 -2 14 -11 16 -3 18 -5
fall+water 6 -6 7 3 9 11 14 -5 16 3 18 -2
fall+way 4 -4 6 11 9 -2 10 -2 14 4 16 -2
fall+we 0 -2 3 -7 5 -2 6 2 7 14 9 -2 10 3 12 6 14 -8 16 -2 18 3
fall+weapon 3 6 18 -3
fall+wet 0 -7 16 12
fall+wire 2 26 6 -9 10 -8 14 -2
fall+work 2 2 6 -3 9 9 11 -2 14 -4
fallen+fitting 4 2 18 4
fallen+food 4 7 18 -3
fallen+gas 9 -4 11 7
fallen+help 0 -2 9 -6 11 9
fallen+hold 4 -7 18 7
fallen+injured 4 7 18 -4
fallen+loose 2 -5 4 -2 10 6
fallen+move 14 7 18 -6
fallen+much 4 8 18 -3
fallen+news 4 7 18 -5
fallen+noise 10 -2 17 6 18 -3
fallen+not-rise 1 -2 4 10 18 -4
fallen+paper 18 2
fallen+past 0 -2 2 -4 4 -14 9 -2 10 3 11 3 17 3 18 15
fallen+person 0 -2 1 -2 2 -4 4 9 9 -3 13 2 14 -2 18 4
fallen+pipe 18 2
fallen+railing 9 -4 11 2 18 6
fallen+room 4 9 18 -4
fallen+routine 0 -2 9 -6 11 3 18 7
fallen+surface 14 7 18 -6
fallen+water 9 -4 11 7
fallen+way 2 -4 3 -2 4 12 10 4 11 -6 16 -2
fallen+we 3 -2 4 8 5 -2 9 4 14 4 16 -2 17 3 18 -11
fallen+weapon 4 5 18 -4
fallen+wire 2 -5 4 -2 10 6
fallen+work 2 -6 4 -5 10 4 17 6 18 5
fire+fitting 1 7 18 -2
fire+flood 1 -9 7 -6 9 3 12 2 14 -6 16 5 18 13
fire+floor 1 -2 12 10 18 -4
fire+flow 1 9 13 -2
fire+furniture 1 9 16 -6
fire+gas 0 2 1 -16 2 -4 11 2 13 16 14 2 18 2
fire+heater 0 3 1 9 11 -5 18 -3
fire+hedge 1 14 16 -2 18 -4
fire+help 12 4 14 2
fire+ill 0 4 1 -4
fire+inside 9 4 18 -2
fire+intruder 8 7 14 -3
fire+key 10 -3 15 4
fire+lamp 1 -4 10 -9 11 4 12 -2 15 5 18 8
fire+lift 1 11 12 -6 18 -2
fire+little 1 -2 2 -5 10 5 11 4 14 -2 17 -2 18 9
fire+loose 14 -2 16 6
fire+much 1 13 18 -4
fire+noWater 9 4
fire+nobody 1 -10 9 -2 14 4 16 11 18 -2
fire+noise 1 -8 11 5 14 -2 17 -4 18 12
fire+not-work 1 4
fire+old 1 13 18 -9
fire+open 1 -4 16 16 18 -9
fire+paper 1 -8 2 -2 7 -2 13 2 16 5 18 8
fire+past 1 -22 9 -2 12 3 14 25 16 -3 18 5
fire+person 0 3 1 12 4 2 10 -2 11 3 14 -2 16 -4 17 -5
fire+pipe 1 2
fire+room 1 13 14 -2 17 3 18 -8
fire+routine 1 -15 2 -3 10 -2 12 3 15 2 18 20
fire+shock 2 -3 13 6
fire+smell 0 4 1 -3
fire+smoke 1 -4 18 5
fire+socket 2 -5 10 7
fire+street 1 10 14 -4 16 5 18 -7
fire+supposed 0 4 1 -5 12 2 18 5
fire+tree 14 -5 16 6
fire+vehicle 1 9 12 2 14 -2 18 -4
fire+wall 1 2 14 12 16 -3 18 -5
fire+way 1 4 14 10 16 -3 18 -7
fire+we 8 3 10 -3 11 6 14 -3 17 -6 18 9
fire+work 1 5 13 -4
fitting+flood 9 -4 14 11 18 -5
fitting+floor 6 20 7 -3 9 5 14 -16 16 -2
fitting+flow 14 7
fitting+gas 0 3 14 5 16 -3 18 -2
fitting+gush 7 -3 9 7 14 -3
fitting+heater 11 4 14 -2
fitting+hedge 1 5 14 3 16 8 18 -5
fitting+help 3 -4 11 -2 14 20 16 -2 18 -3
fitting+hold 4 -7 18 7
fitting+hot 1 9 2 -8
fitting+hotWater 7 2
fitting+ill 6 -2 14 10 17 -2 18 -3
fitting+inside 5 -12 12 9 14 -7 17 -5 18 17
fitting+intruder 8 11 14 -5
fitting+key 14 -6 15 14 18 -3
fitting+leak 7 -5 9 9
fitting+lift 5 -8 12 4 16 6
fitting+little 6 -5 7 -3 9 4 14 9
fitting+lock 8 -6 14 -16 15 32
fitting+loose 1 -2 2 3 6 -3 9 -2 10 -2 14 19 16 -2 18 -3
fitting+masonry 6 9 14 -3
fitting+meter 2 6
fitting+move 1 -2 6 -2 17 -2 18 11
fitting+much 1 14 14 7 18 -9
fitting+nobody 14 3 18 -2
fitting+noise 5 -7 12 6 14 -5 16 -2 17 14
fitting+not-close 14 23 18 -9
fitting+not-leave 5 15 14 -3 18 -6
fitting+open 0 6 11 8 16 -4 18 -4
fitting+paper 14 4 18 -2
fitting+past 4 -4 9 -4 14 11
fitting+person 1 26 5 11 6 -5 8 -6 10 -2 11 -2 15 -2 16 -6 18 -7
fitting+piece 10 -2 14 17 18 -9
fitting+pinned 14 15 18 -5
fitting+pipe 7 2 14 6 16 -3
fitting+room 3 -3 5 22 7 -2 9 -2 11 -2 14 12 15 -2 16 -3 17 -4 18 -9
fitting+routine 6 -2 9 -3 14 17 18 -7
fitting+safety 15 2
fitting+shock 2 6 14 -2
fitting+smoke 1 8 16 -4
fitting+soon 6 8
fitting+spark 1 6
fitting+squeak 5 12 14 -11
fitting+street 6 2 7 -3 9 9 14 -4 18 -2
fitting+stuck 5 -2 8 -3 9 -2 14 26 15 5 16 -2 18 -11
fitting+surface 14 18 18 -8
fitting+threat 14 6 18 -3
fitting+tree 1 2 16 15 18 -7
fitting+vehicle 7 -3 8 -2 9 6 14 5
fitting+wall 2 12 10 -2 14 -7
fitting+water 7 -2 9 8 14 -5
fitting+way 0 3 1 -2 6 3 9 -2 10 -2 14 16 16 -2 18 -6
fitting+we 0 2 1 -2 3 -3 5 4 6 -2 8 -3 11 3 12 3 14 12 15 -2 16 -2 17 -5 18 -2
fitting+weapon 17 -6 18 7
fitting+wet 7 -4 9 7 14 -3
fitting+wire 2 -8 10 -2 14 20 18 -7
fitting+work 9 3 14 -2
flood+floor 12 3
flood+flow 7 6 9 -4
flood+hedge 7 -8 9 17 16 -3
flood+help 7 11 9 -7 17 -3
flood+inside 7 2 9 2 18 -2
flood+lift 12 3
flood+loose 14 -5 16 6
flood+move 7 3 18 -2
flood+much 7 14 9 -6 13 -2 16 5 18 -5
flood+noWater 9 4
flood+noise 7 2 17 -2
flood+not-stop 7 5 9 -4
flood+open 7 2 9 -2
flood+paper 1 -5 6 -2 7 9 9 3 14 -7 16 6 18 -2
flood+past 2 -2 7 -12 9 4 10 2 14 8 15 2 18 5
flood+person 7 16 9 -4 17 -2 18 -5
flood+pipe 7 10 9 -3 17 -3
flood+power 16 3
flood+rain 9 8
flood+ringing 10 3 15 5 18 -3
flood+room 1 -2 7 15 9 3 13 -4 14 -4 15 3 16 -3 18 3
flood+routine 7 -2 14 7 16 4 18 -6
flood+sewage 7 6 9 -6
flood+socket 2 14 7 -4 10 -5
flood+street 7 -23 9 42 14 -8 18 -5
flood+stuck 7 2 17 -2
flood+supposed 7 -5 9 21 14 -2 16 -6 18 -4
flood+surface 7 -8 14 11
flood+tree 6 -2 14 -5 16 7
flood+water 7 8 9 -5
flood+way 7 15 9 16 14 -2 16 -17 18 -3
flood+we 3 -2 7 20 9 3 13 -3 18 -11
flood+work 15 5 18 -2
floor+flow 7 9 9 -6
floor+gas 0 -6 18 6
floor+gush 7 10 9 -9
floor+hold 12 -3 14 5
floor+hot 2 2
floor+injured 14 3 16 6 18 -6
floor+inside 2 -2 7 -2 9 -2 16 8
floor+leak 7 -4 9 14 16 -6
floor+lift 1 -2 5 6 10 -2 12 14 18 -7
floor+little 7 -7 9 15 12 7 16 -5 18 -3
floor+loose 1 5 6 -9 14 7 16 -3
floor+masonry 14 4 16 -3
floor+meter 0 -6 9 -2 16 5 18 6
floor+much 7 21 9 -21 10 -3 13 2 14 22 18 -11
floor+news 7 2
floor+noise 7 -2 16 10
floor+not-close 0 -6 7 4 9 -5 14 -2 16 -3 18 16
floor+not-move 5 15 12 -13
floor+not-open 7 6 9 -5
floor+not-stop 6 -2 7 4
floor+not-work 1 -2 4 23 7 -2 10 -4 14 -2 16 -2 17 -2 18 -6
floor+old 5 -2 12 3 14 -4 16 6 18 -2
floor+open 7 2 9 -3 16 6
floor+paper 6 -4 7 2 9 -2 12 2 14 3
floor+person 3 -2 4 15 5 -3 7 4 9 -6 10 -3 15 -2 16 -3 17 20 18 -15
floor+pipe 7 2 9 4 16 -4
floor+room 3 -4 4 -2 5 -2 6 2 7 3 9 -8 10 -7 11 -2 12 -2 13 5 14 12 15 -2 16 -3 17 7 18 5
floor+routine 0 -5 5 -2 12 10 14 -2 16 2
floor+safety 12 -3 14 5
floor+sewage 2 -2 7 -5 9 -8 16 18
floor+smell 0 -8 13 2 14 -3 16 -5 18 21
floor+smoke 1 6 6 -4 16 -2
floor+socket 2 2
floor+soon 6 10 14 -6
floor+squeak 5 -2 10 -3 12 -6 14 36 15 -2 16 -2 17 -2 18 -12
floor+street 14 6 18 -6
floor+stuck 4 5 7 -3 10 -5 13 4 16 9 18 -2
floor+supposed 7 8 9 -8
floor+surface 14 -6 16 10 18 -2
floor+tree 6 5 14 -5
floor+vehicle 14 9 18 -8
floor+wall 6 -2 7 4
floor+water 7 10 9 -3 14 -2 16 4
floor+way 6 -7 7 -2 9 -2 14 3 16 17 18 -2
floor+we 1 -2 5 3 7 -2 12 -2 14 5 15 17 17 -3 18 -10
floor+weapon 3 -3 14 -2 18 8
floor+wet 9 7 14 -7 16 6
floor+work 10 -5 13 8
flow+gas 0 6 7 -2 9 -2 16 7 17 -2 18 -3
flow+gush 7 -4 9 5
flow+heater 0 2 7 3 9 -4 11 14 17 -3 18 -6
flow+hot 7 -8 9 8
flow+ill 0 2
flow+injured 4 15 14 -2 17 -7 18 -3
flow+inside 9 21 14 -2 17 -2 18 -7
flow+key 2 11 15 -8
flow+lamp 1 3 2 13 7 -8 9 -2 10 -4
flow+leak 7 6 9 -3 11 -2
flow+leave 7 8 9 -8
flow+lift 7 7 9 -5
flow+little 5 -2 7 -4 9 5 10 -2 13 3 14 -2 16 -2 17 -2 18 11
flow+lock 9 13 14 -2 18 -6
flow+loose 2 2
flow+much 4 2 7 -4 9 6 14 -2 16 -3 17 3 18 2
flow+news 4 5 17 -5
flow+nobody 5 -2 7 5 9 -5 18 4
flow+noise 4 5 7 -8 9 -4 17 7
flow+not-close 7 8 9 -8
flow+not-open 7 -6 9 6 13 3 18 -2
flow+not-stop 7 8
flow+not-work 5 -2 9 -3 18 5
flow+open 2 3 7 8 9 -13 10 -2 17 5
flow+paper 7 2 9 -2 13 3 18 -2
flow+past 11 4 18 -3
flow+person 2 3 3 3 4 6 7 -14 9 -4 10 -2 14 -2 16 -2 17 22 18 -6
flow+pipe 0 5 3 -3 7 -2 9 -13 17 28 18 -4
flow+railing 9 13 14 -2 18 -6
flow+rain 7 5 9 6 16 -3
flow+room 7 10 9 -5 11 3 18 -3
flow+routine 9 5 18 -3
flow+safety 9 3 18 -2
flow+sewage 7 8 9 -5
flow+smoke 1 14 2 -8 13 -4
flow+socket 2 3
flow+spark 2 11 15 -8
flow+spill 7 8 9 -7
flow+stop 0 -3 16 8 18 -2
flow+street 9 5 16 -2
flow+supposed 0 3 9 12 14 -2 17 -2 18 -6
flow+surface 14 7 18 -2
flow+wall 7 9 9 -7
flow+water 2 7 3 -2 7 18 9 -10 10 -3 11 -2 12 -2 14 -2 16 -3 17 10 18 -4
flow+way 7 14 9 -17 14 -2 16 -4 17 17
flow+we 2 2 5 -3 7 -4 9 -2 13 4 16 -2 17 -2 18 12
flow+weapon 3 10 18 -4
flow+wet 7 7 9 -7
flow+wire 2 3
food+key 14 -2 15 7 18 -4
food+lamp 1 2 10 -2
food+lift 5 -3 12 12 18 -3
food+loose 6 3 14 -3
food+not-rise 4 7 18 -3
food+old 12 6 18 -2
food+room 4 5 14 -3 15 2 18 5
food+safety 18 2
food+street 14 12 15 2 16 -2 18 -9
food+supposed 15 16 17 -2 18 -6
food+we 1 2 5 4 6 3 9 -2 10 -3 12 7 14 -4 15 -2 16 -2 18 3
food+wet 9 2
furniture+gas 14 -2 16 4
furniture+lying 14 -2 16 20 18 -7
furniture+much 14 -2 16 4
furniture+old 16 8 18 -3
furniture+open 1 2
furniture+paper 14 -4 16 7
furniture+person 16 12 18 -7
furniture+smell 1 -6 2 6
furniture+socket 1 -8 2 8
furniture+we 1 11 18 -5
gas+heater 0 -8 8 -5 11 4 15 -3 17 4 18 16
gas+hedge 14 10 16 -8 18 2
gas+help 0 -4 9 -4 11 5 17 2 18 6
gas+hiss 0 5
gas+hold 0 8 18 -7
gas+hot 9 -4 11 6
gas+key 11 9 15 -3 18 -2
gas+lamp 10 3 13 8 18 -9
gas+leak 0 27 11 -6 13 -9 18 -5
gas+lift 0 -4 12 4 16 6 18 -3
gas+lit 10 2
gas+little 6 -6 14 9 18 -2
gas+lock 10 -2 18 4
gas+loose 9 16 14 5 18 -14
gas+lying 0 2
gas+meter 0 -6 2 -2 9 -2 10 11 11 -2 13 -2 16 2 18 5
gas+move 0 7 14 -6
gas+much 0 4 10 6 13 -2 14 -2 16 -2
gas+news 0 3 18 -2
gas+nobody 0 2
gas+noise 8 -6 17 6
gas+not-close 8 -6 17 6
gas+not-stop 0 17 9 -4 13 -7 18 -2
gas+not-work 0 -2 10 15 11 -2 13 7 18 -12
gas+old 2 -2 14 3
gas+open 0 9 7 7 9 -2 14 -4 18 -6
gas+paper 0 -3 2 -2 3 -2 9 -2 12 2 13 9 16 -5 18 6
gas+past 9 -2 10 -2 11 5 13 8 14 -2 18 -2
gas+person 0 23 1 -2 6 -3 9 -4 10 5 11 4 14 -2 16 -2 17 -2 18 -11
gas+piece 0 6 14 -6
gas+pipe 0 14 3 3 7 3 9 -6 13 -2 14 -6 16 -4 17 -2 18 5
gas+power 0 -4 9 -6 11 9 13 3
gas+railing 6 -2 14 5 18 -2
gas+room 0 -14 3 -5 8 -4 9 2 10 -2 11 5 13 5 14 -2 16 7 18 14
gas+routine 0 -8 9 6 10 -3 11 3 13 3 14 -6 15 -2 16 6 18 4
gas+safety 18 2
gas+shock 2 -3 13 6
gas+smell 0 20 1 -2 10 -2 11 -2 13 3 16 -5 18 -4
gas+soon 0 -5 3 5 7 8 9 -2 18 -2
gas+spark 2 -3 13 6
gas+squeak 12 5 18 -3
gas+stop 0 -10 9 3 16 9 18 5
gas+street 0 15 10 -2 14 -9 16 -2 18 6
gas+threat 3 -5 18 6
gas+tree 0 -6 6 -3 14 15 16 -4 18 4
gas+water 2 -2 9 -5 11 7 14 2
gas+way 0 4 3 4 16 -9 18 4
gas+we 0 5 3 -4 11 2 13 -2 14 -3 16 2 17 2 18 4
gas+wet 0 -3 7 8 9 -3 14 20 16 3 18 -17
gas+work 0 -11 10 4 13 11 16 -3 18 3
gush+heater 7 2
gush+help 7 3 18 -2
gush+hot 7 -6 9 6
gush+lamp 2 -5 10 7 18 -2
gush+leak 7 7 9 -7
gush+leave 7 9 9 -6
gush+move 7 6 18 -4
gush+much 7 7 9 -4
gush+nobody 7 6 18 -2
gush+noise 7 6 9 -6
gush+not-close 7 15 9 -10
gush+not-stop 7 6 9 -4
gush+open 7 2 9 -2
gush+paper 2 -5 10 7 18 -2
gush+person 7 9 18 -3
gush+pipe 7 14 9 -8 14 -2
gush+rain 7 -6 9 6
gush+room 7 25 9 -2 10 -2 14 -3 17 -2 18 -8
gush+smell 2 4 7 -3
gush+spark 2 4 7 -3
gush+street 7 6 9 3 14 -5
gush+stuck 2 4 7 -3
gush+tree 7 6 9 -6
gush+vehicle 7 -6 9 12 14 -5
gush+wall 7 10 18 -3
gush+water 9 -11 10 3 14 -2 17 3 18 13
gush+way 2 -3 7 13 10 3 16 -2 18 -3
gush+we 2 -4 7 9 9 3 10 4 18 -6
gush+wet 7 9 9 -3 18 -4
heater+help 7 7 11 3 18 -6
heater+hiss 0 -4 11 13 18 -3
heater+hold 7 6 9 -2
heater+hot 11 18 14 -7 18 -5
heater+ill 0 23 1 -5 11 -6 18 -2
heater+injured 11 14 18 -6
heater+key 11 14 15 -5 18 -4
heater+lamp 2 -8 11 13 18 -2
heater+leak 0 2 7 7 9 -8 11 11 14 -2 18 -2
heater+leave 11 6
heater+lifeless 0 16 4 -12 11 -4
heater+little 7 -4 9 -11 11 20
heater+loose 11 10 14 -4
heater+monoxide 0 9
heater+much 7 8 18 -3
heater+news 7 3
heater+nobody 11 5 16 4 18 -7
heater+noise 7 3 8 -5 10 -2 11 21 16 -2 17 -6 18 -4
heater+not-close 8 -6 17 6
heater+not-open 11 9 18 -7
heater+not-stop 11 8 18 -3
heater+not-work 7 -7 9 8 10 -3 11 22 18 -10
heater+open 11 10 18 -8
heater+paper 11 13 18 -11
heater+past 0 3 7 -5 11 10 18 -7
heater+person 0 14 1 -2 4 -10 7 2 11 17 14 -5 18 -12
heater+pipe 2 -3 7 5 9 -8 11 11 17 -2
heater+power 11 2 13 -2
heater+ringing 0 9
heater+rise 0 5 11 -2
heater+room 0 12 8 -5 9 -8 11 -3 14 -2 17 3 18 12
heater+routine 7 5 10 -2 11 29 14 -2 18 -20
heater+shock 2 9 11 -3
heater+smell 0 3 11 11 16 -13
heater+socket 2 3 11 -3
heater+spark 2 -11 11 12
heater+spill 7 -5 11 5
heater+street 9 -6 11 6
heater+sulphur 0 3 11 -2
heater+supposed 0 7 1 -5 9 -6 11 10 18 -5
heater+tree 11 -4 16 5
heater+vehicle 11 8 18 -8
heater+water 0 2 7 9 9 4 11 -7 16 -3 17 -2
heater+way 7 3 9 -2 11 5 18 -5
heater+we 0 18 4 -9 7 5 9 -7 11 11 18 -10
heater+wet 7 16 9 -6 11 -2 16 -2
heater+work 0 3 2 3 11 -4
hedge+injured 4 -6 16 12 18 -4
hedge+lamp 10 -8 14 28 16 -10 18 -5
hedge+loose 6 2 9 -2 14 -11 16 26 18 -5
hedge+much 1 9 6 6 14 4 16 -8 18 -2
hedge+news 16 3
hedge+noise 16 3
hedge+open 9 -3 14 -4 16 16 18 -3
hedge+paper 16 -7 18 9
hedge+person 1 9 4 -4 16 2
hedge+pipe 14 7 16 -3
hedge+smell 16 7 18 -2
hedge+street 4 -2 6 17 9 -4 14 -14 15 -2 16 26 18 -12
hedge+threat 16 3
hedge+tree 0 -2 1 -2 2 -2 9 -3 10 -6 14 8 15 -2 16 12 18 4
hedge+way 2 -2 4 -5 6 -7 9 -2 14 -8 16 24 18 11
hedge+we 6 -3 10 -2 14 3 18 5
hedge+weapon 9 -2 14 -2 15 29 16 -4 18 -13
help+hot 11 3 18 -2
help+hotWater 9 6 11 -3
help+inside 5 19 14 -2 18 -8
help+intruder 3 10 8 3 14 -5 18 -4
help+key 2 -7 15 10
help+lamp 1 8 9 -2 10 16 14 -3 17 -2 18 -10
help+lift 4 -5 5 13 12 -2 14 -7 18 8
help+little 9 4 11 -3 18 2
help+loose 6 10 14 5 16 -6 18 -3
help+lying 4 -3 14 -3 16 8
help+masonry 4 -2 6 -2 14 7 16 2 18 -2
help+meter 0 -6 9 -3 10 2 17 3 18 7
help+move 2 2 7 3 13 -2 18 -2
help+much 5 -3 6 -2 7 -2 8 2 10 3 11 3 12 -2 13 -3 14 -3 15 -2 16 -3 17 5 18 6
help+news 4 -3 5 10 12 -4
help+noWater 9 10 18 -4
help+nobody 5 -3 11 2 12 5 14 -6 18 8
help+noise 7 2 10 -2 11 5 18 -3
help+not-close 14 6 18 -3
help+not-hold 8 2
help+not-leave 5 -2 9 -4 18 7
help+not-open 5 7 12 -2
help+not-work 5 4 6 -2 9 -4 11 5 12 -2 14 -2 18 8
help+open 3 -5 6 -2 14 10 16 -2 18 4
help+paper 11 8 18 -8
help+past 0 -2 1 -12 9 -3 11 9 12 8 14 2 18 2
help+person 0 -2 3 16 4 5 5 -4 6 -2 7 -3 9 -4 11 6 12 -4 14 5 17 -3 18 -7
help+pest 16 8 18 -6
help+pipe 7 12 9 7 10 3 11 -12 17 -2 18 -6
help+power 9 -4 10 8 11 6 18 -5
help+railing 9 -4 11 7
help+ringing 4 21 14 -2 18 -12
help+room 3 32 4 3 5 -6 7 -2 9 -2 11 16 14 6 15 -2 16 2 17 -3 18 -35
help+routine 0 -7 7 4 11 9 18 -9
help+safety 9 6 18 -6
help+sewage 7 8 9 -7
help+shock 2 2 13 -2
help+smell 18 4
help+spark 2 -7 15 9
help+street 6 -2 9 -2 10 2 12 3 14 26 15 -2 16 -2 18 -14
help+stuck 5 18 14 -2 17 -2 18 -10
help+supposed 9 6 11 -3 18 -2
help+threat 3 -2 18 6
help+tree 0 -4 6 6 7 -6 9 -5 16 -4 18 19
help+wall 3 9 4 3 14 -3 17 -3
help+water 7 -7 14 2 18 14
help+way 1 -5 4 -2 6 -2 14 3 16 8 18 -2
help+we 3 15 5 -5 9 4 11 -2 14 8 16 -5 18 -6
help+wet 7 3 18 -2
help+work 12 9 14 -6
hiss+ill 0 8 14 -2 18 -2
hiss+meter 0 14 16 -2 18 -7
hiss+much 0 2
hiss+pipe 0 25 9 -3 14 -3 18 -6
hiss+smell 0 18 13 -3 16 -3 18 -6
hiss+soon 0 7 18 -4
hiss+supposed 0 7 18 -4
hiss+water 0 10 13 -5
hiss+we 0 7 18 -4
hold+hot 2 5 6 -3 10 -2
hold+leak 7 10 9 -4
hold+much 7 10 9 -4
hold+noise 14 6 17 -2 18 -4
hold+paper 14 6 17 -2 18 -4
hold+past 4 -5 18 5
hold+person 4 -4 6 11 13 2 14 -3 16 -4 17 -2 18 9
hold+room 0 8 18 -7
hold+routine 16 -4 18 10
hold+safety 5 -2 12 -5 14 8
hold+socket 2 3
hold+squeak 12 -3 14 5
hold+street 6 14 9 -2 10 -2 14 16 16 -3 17 -3 18 -13
hold+surface 14 7 18 -6
hold+water 6 6 9 -2 18 -3
hold+way 6 -2 11 -2 13 4 14 -8 16 -2 18 14
hold+we 0 7 5 -3 7 7 9 -5 12 -4 14 2 18 3
hold+wet 7 6 9 -2
hold+work 14 6 17 -2 18 -4
hot+lamp 2 3 10 14 11 -2 18 -6
hot+loose 9 7 16 -2 18 -2
hot+masonry 2 2
hot+much 7 -5 9 5 11 5 18 -4
hot+nobody 11 3 18 -2
hot+noise 1 4 2 -4 17 4 18 -4
hot+not-work 11 3 18 -2
hot+open 11 7 14 -5
hot+person 0 -2 9 -6 11 12 13 3 14 -3 17 2 18 -4
hot+pipe 0 -2 7 2 9 -6 11 10 14 -2
hot+power 9 -4 11 7
hot+room 1 23 2 3 10 -4 14 -8 16 -2 18 -4
hot+routine 2 -6 10 7
hot+smell 2 7 10 -7
hot+socket 2 18 6 -2 10 -9
hot+spark 1 11 2 -5 10 -5
hot+squeak 2 4 10 -2
hot+stuck 13 10 18 -4
hot+surface 7 2 14 -2
hot+wall 1 17 14 -6 18 -3
hot+water 7 -4 9 8 14 -3
hot+way 1 11 3 -4 16 -4
hot+we 1 13 3 -5 7 -3 9 3 11 2 13 6 16 -6 18 -6
hot+wet 7 -6 9 6
hot+wire 2 -6 10 7
hot+work 9 7 16 -2 18 -2
hotWater+little 9 -6 11 10
hotWater+much 9 6 14 2 18 -4
hotWater+news 9 8 18 -8
hotWater+paper 9 -2 14 4 18 2
hotWater+past 9 17 18 -10
hotWater+person 9 6 18 -6
hotWater+piece 14 6 18 -6
hotWater+pipe 7 7 9 4 14 -4 18 -6
hotWater+room 9 24 11 -7 18 -5
hotWater+street 7 5 9 -2 14 -3
hotWater+we 9 26 11 -5 14 -2 18 -12
hotWater+wire 14 6 18 -6
ice+much 6 9 14 -2
ice+not-work 6 6
ice+way 6 14 16 -4
ill+monoxide 0 6
ill+move 3 -2 6 -2 14 7 16 -2 17 -2 18 5
ill+much 0 -2 16 4
ill+noise 0 3 17 3 18 -2
ill+person 0 5 1 -5
ill+pipe 0 8 14 -2 18 -2
ill+ringing 0 9
ill+rise 0 8 11 -3
ill+routine 14 5 18 3
ill+smell 0 -5 16 7
ill+supposed 0 9 1 -6 17 -2
ill+water 0 2
ill+we 6 -2 11 -2 14 5 16 5 18 2
ill+work 0 3
injured+lamp 4 -2 10 3
injured+loose 6 -5 14 6 16 -2
injured+lying 4 28 14 -13 16 -3 18 -5
injured+masonry 4 9 6 -6 14 3 16 -3 18 -2
injured+much 3 5 4 10 16 -2 17 -5 18 -5
injured+news 4 5 17 -5
injured+noise 4 7 17 -4 18 -2
injured+old 14 -6 16 11 18 -2
injured+open 14 6 18 -5
injured+paper 4 -10 10 2 17 5 18 9
injured+person 3 3 9 -2 14 8 17 -3 18 3
injured+routine 3 10 14 -3 17 -3 18 -4
injured+safety 14 2
injured+squeak 14 6 18 -6
injured+street 4 18 9 -2 10 -2 14 4 16 -5 18 -3
injured+supposed 4 -10 6 -5 14 23 16 -5 18 2
injured+surface 14 -6 16 11 18 -2
injured+vehicle 4 8 16 -3
injured+way 4 -7 6 -3 16 15
injured+we 4 -10 9 3 14 -8 16 7 18 17
injured+work 18 5
inside+lamp 5 7 6 -2
inside+lift 12 5 18 -2
inside+loose 5 33 6 -3 9 -3 10 -2 14 -3 16 -3 18 -11
inside+much 5 5 7 -2 9 7 18 -5
inside+noWater 9 11 18 -3
inside+nobody 5 -9 12 20 18 -5
inside+noise 5 -8 12 8 17 -5 18 6
inside+not-open 5 8 18 -4
inside+not-work 5 21 12 -5 16 -2 18 -7
inside+open 1 2 3 -4 5 -2 9 -2 14 -2 16 6 18 6
inside+paper 1 -2 7 -2 9 7 18 -2
inside+person 4 7 5 9 12 -8 17 -5 18 3
inside+room 17 -6 18 7
inside+safety 14 9 18 -3
inside+sewage 2 -2 7 -2 9 -2 16 6
inside+soon 6 4
inside+squeak 14 9 18 -3
inside+stuck 5 4 12 12 18 -7
inside+supposed 5 -5 12 5
inside+threat 3 -2 9 3
inside+vehicle 5 -8 12 8
inside+water 3 -2 7 3 9 3 18 -3
inside+we 2 2 3 -5 4 3 5 21 9 -3 10 -3 11 -2 13 -2 14 -3 15 -3 16 -3 17 -5 18 5
inside+weapon 17 -6 18 7
intruder+lift 12 3
intruder+lock 8 -6 14 6 15 -10 18 20
intruder+much 8 2
intruder+noise 8 8 14 -3 17 -4
intruder+not-close 8 31 14 -20 17 -3
intruder+not-hold 8 10 18 -2
intruder+not-leave 14 -3 18 7
intruder+not-work 8 9 14 -3 18 -2
intruder+open 15 7 18 -4
intruder+past 5 -2 12 3 14 -7 15 -8 18 18
intruder+room 3 13 8 8 14 -8 18 -4
intruder+routine 15 10 18 -6
intruder+safety 15 7 18 -4
intruder+squeak 12 3
intruder+street 5 -2 9 -3 10 -2 12 2 14 2 15 -2 16 -2 18 11
intruder+stuck 8 -2 14 7
intruder+vehicle 5 -2 8 -5 9 -2 10 -2 14 -4 15 33 16 -3 18 -6
intruder+way 3 2 14 4 16 -3 17 -4 18 6
intruder+we 3 9 8 5 16 -2 18 -3
intruder+weapon 3 5 8 -2
key+lamp 10 -3 15 4
key+leave 15 8 18 -5
key+lift 12 -2 15 6
key+move 15 4 18 -2
key+much 8 -5 9 7 10 -3 15 3
key+news 18 5
key+noise 15 4 18 -3
key+not-open 5 -3 9 -2 10 -2 14 -3 15 26 18 -9
key+not-work 9 -2 10 -4 14 -2 15 27 18 -7
key+open 8 26 14 -6 15 -14 18 -2
key+paper 15 6 16 -4
key+past 15 6 18 -4
key+person 3 -4 5 -3 10 -4 12 -3 14 -3 15 10 16 2 17 -2 18 14
key+pest 15 -5 16 7
key+room 10 -2 14 -2 15 22 18 -9
key+routine 10 -4 15 21 18 -9
key+safety 15 2
key+shock 2 2 15 -2
key+spark 2 7 11 -2 15 3
key+squeak 10 32 14 -3 15 -18 18 -3
key+stop 15 4 18 -3
key+street 5 -2 12 -3 14 -4 15 22 18 -6
key+stuck 14 -8 15 12 18 -2
key+supposed 2 3 15 -2
key+threat 15 6 16 -4
key+tobacco 8 -2 16 4
key+trapped 5 5 15 -3
key+vehicle 15 9 18 -5
key+water 8 -5 9 8
key+we 2 5 5 4 10 -4 15 18 18 -13
key+weapon 3 -3 15 6
lamp+leak 2 14 7 -7 9 -2 10 -3
lamp+lift 5 -5 10 9 12 12 15 -2 18 -3
lamp+lit 9 -2 10 20 13 8 14 -2 15 -2 16 -3 18 -7
lamp+lock 18 2
lamp+loose 5 6 6 -2 10 -2
lamp+lying 1 2 10 -2
lamp+masonry 10 8 14 -5
lamp+meter 10 11 18 -9
lamp+move 10 3
lamp+much 10 15 16 -2 18 -10
lamp+nobody 10 3
lamp+noise 10 -2 11 5 17 -2
lamp+not-move 5 13 10 -2 12 -7
lamp+not-work 4 -3 10 18 15 -2 18 -4
lamp+open 2 3 9 -2 10 7 18 -4
lamp+paper 2 -3 10 23 18 -12
lamp+past 10 5 18 -5
lamp+person 3 -2 4 -3 5 -2 6 -2 9 -3 10 16 12 9 13 2 14 -3 15 2 16 -3 17 -2 18 -10
lamp+pipe 9 -3 10 22 14 -2 17 -2 18 -6
lamp+power 10 2
lamp+rain 2 13 7 -7 10 -3
lamp+ringing 2 -2 10 8 18 -2
lamp+room 2 2 10 21 14 -6 18 -5
lamp+routine 1 -4 10 6 11 3 12 -2 15 3
lamp+safety 10 4
lamp+shock 2 2 10 -2
lamp+smell 0 4 2 7 10 -9
lamp+smoke 1 10 2 -6 10 -2
lamp+socket 2 9 10 -4 14 -2
lamp+soon 10 4
lamp+spark 2 -6 10 4 11 6
lamp+squeak 10 5 14 -2
lamp+street 2 4 10 26 14 -10 16 -2 18 -10
lamp+stuck 5 -11 10 9 12 12 18 -6
lamp+supposed 2 24 10 -11 14 -2 18 -6
lamp+surface 1 2
lamp+threat 10 6 18 -6
lamp+touch 2 4 10 -4
lamp+trapped 2 -5 10 7 18 -2
lamp+tree 5 -2 10 -10 14 23 16 7 18 -11
lamp+vehicle 10 18 14 -3 15 -2 18 -7
lamp+wall 2 10 10 -7
lamp+water 2 15 7 -8 9 -3 18 -2
lamp+way 1 -2 2 7 3 -2 6 -2 9 -2 10 28 11 -2 12 -2 13 3 14 -7 16 -4 17 -2 18 -7
lamp+we 1 -2 2 -3 5 6 6 -4 11 2 14 -5 15 4 16 16 18 -7
lamp+wire 2 8 14 -2
lamp+work 10 8 18 -6
leak+leave 11 5
leak+little 7 -9 9 6 11 4 14 8 16 -6
leak+meter 0 5 18 -2
leak+much 7 15 9 -6
leak+news 0 3 18 -2
leak+not-work 7 -5 11 5
leak+open 9 9 16 -6
leak+past 7 -7 9 -4 11 7 14 7 18 -3
leak+person 0 4 9 19 18 -19
leak+pipe 0 3 7 -3 9 29 11 -3 16 -7 18 -8
leak+rain 2 15 7 2 9 -6 10 -4 14 3 18 -3
leak+room 2 -2 7 22 9 -5 14 -4 18 -4
leak+routine 0 5 18 -4
leak+spill 7 -5 11 5
leak+stop 9 10 18 -7
leak+stuck 9 2
leak+supposed 9 6 18 -6
leak+surface 9 -4 14 9 18 -3
leak+water 7 3 9 -2 11 -2 13 11 16 -4
leak+way 7 4 9 -3
leak+we 0 3 7 4 9 4 14 2 18 -8
leak+wet 7 5 9 2 14 -3
leave+lift 5 8
leave+masonry 18 2
leave+not-stop 7 6 9 -4
leave+paper 18 2
leave+person 14 8 18 -6
leave+smell 1 2
leave+smoke 1 2
leave+socket 5 -2 10 22 14 -3 16 -3 18 -7
leave+street 18 2
leave+trapped 5 11 18 -2
leave+vehicle 14 7 15 -3 16 -2 18 4
leave+wall 2 3 10 -2
leave+water 7 16 9 -12
leave+we 5 23 10 3 14 -4 16 -2 18 -12
leave+wet 7 8 9 -8
leave+wire 2 6 10 -5
lifeless+lift 4 9 5 -2 12 -3
lifeless+lying 4 9 16 -8
lifeless+person 0 11 4 10 5 -2 11 -4 12 -2 16 -2 18 -2
lifeless+room 4 2
lifeless+way 4 15 16 -5
lifeless+we 0 11 4 -5 11 -3
lift+little 9 -2 12 13 14 -3 18 -2
lift+loose 12 11 14 -2 16 -2
lift+masonry 5 -3 6 -2 12 11 14 5 16 -4 18 -3
lift+move 12 5 18 -2
lift+much 5 -2 12 21 16 -4 18 -5
lift+news 4 -2 5 6 12 -2
lift+nobody 12 23 14 -3 16 -2 18 -11
lift+noise 5 -6 12 14 14 4 16 -2 17 -7
lift+not-close 8 -3 12 19 14 -11
lift+not-hold 12 11 18 -4
lift+not-leave 5 6 12 -4
lift+not-move 5 12 7 -3 9 -2 10 -3 12 17 14 -2 15 -2 16 -2 18 -8
lift+not-open 5 12 12 -5 14 -2
lift+not-work 5 8 9 -2 10 -5 11 -2 12 27 14 -2 15 -2 16 -2 18 -9
lift+old 5 12 10 -2 12 15 14 -4 16 -4 18 -7
lift+open 5 -2 7 5 9 -5 14 6 16 -2
lift+paper 12 13 18 -7
lift+past 5 -8 12 21 18 -9
lift+person 1 -2 3 -2 4 -3 5 14 6 -2 7 -4 11 -2 12 5 16 4 17 -4
lift+power 10 12 12 -6 18 -5
lift+railing 5 -2 12 12 18 -5
lift+ringing 5 18 12 -10 16 -2 18 -2
lift+routine 0 -2 1 -2 5 -2 10 -2 11 -2 12 27 14 -4 15 -2 16 7 18 -14
lift+safety 12 -3 14 5
lift+smell 0 -5 5 -2 12 -14 16 25 18 -2
lift+smoke 1 9 12 -6
lift+spark 2 10 12 -7
lift+squeak 5 -3 10 -2 12 28 14 -4 15 -2 18 -8
lift+street 5 -2 12 5 14 -5 15 5 18 -2
lift+stuck 5 9 18 -2
lift+supposed 5 -6 12 13 18 -4
lift+tobacco 5 -2 9 -2 12 -5 16 13 18 -2
lift+trapped 5 9 12 -3
lift+vehicle 5 -5 12 8
lift+wall 12 8 16 -4
lift+water 9 -2 16 3
lift+way 7 7 9 -5 12 10 18 -4
lift+we 5 32 6 -4 10 -4 12 -2 15 -2 16 -5 18 -6
lift+wet 9 2
lift+work 5 -2 12 15 14 -6
lightning+spark 2 12
lightning+we 2 5
lit+move 10 2
lit+open 10 4
lit+routine 10 3
lit+safety 10 3
lit+way 13 6
little+lock 8 -3 9 -4 10 -3 11 -2 14 -5 15 43 17 -2 18 -15
little+loose 6 7 14 -3
little+masonry 6 -4 14 5
little+much 5 -3 9 -4 18 6
little+nobody 5 -2 9 -3 15 2 18 4
little+noise 1 -6 11 3 18 8
little+not-open 13 3 18 -2
little+not-work 5 -2 7 -4 9 -3 11 4 18 4
little+open 9 9 16 -7
little+paper 1 3 12 2 13 3 18 -6
little+past 7 -7 11 7 14 -2
little+person 1 -6 6 -5 9 3 14 19 17 -5
little+pipe 9 7 11 4 14 -2 16 -6 18 -2
little+rain 9 -10 14 17
little+room 7 -2 9 -3 11 5 17 4 18 -3
little+routine 1 -5 2 -6 10 8 11 -2 17 4 18 4
little+smell 0 4
little+socket 2 -6 9 -2 10 24 11 -2 14 -2 15 -2 18 -5
little+soon 6 2 14 -2
little+spill 7 -5 11 5
little+squeak 10 29 11 -2 14 -12 15 6 17 -2 18 -9
little+street 6 -6 9 -6 11 6 14 6
little+supposed 11 2 18 -2
little+tree 6 -2 14 6 18 -2
little+wall 9 -3 14 11 16 -2
little+water 7 -5 9 16 16 -3
little+way 9 -3 14 5
little+we 1 -7 5 -2 7 4 9 5 11 5 13 2 14 -2 16 -2 17 -5 18 7
little+wet 7 -6 9 9 14 5
little+wire 2 2
little+work 7 -2 9 2
lock+loose 6 12 14 -7
lock+masonry 6 8 14 -7
lock+much 8 12 14 -2 15 -2 18 -4
lock+not-close 5 -6 8 10
lock+not-hold 8 22 14 -3 15 -2 16 -3 18 -4
lock+not-leave 5 9 8 5 18 -3
lock+not-work 8 9 14 -3 18 -2
lock+paper 10 -2 18 4
lock+person 5 7 14 5 15 6 16 -2 18 -8
lock+railing 8 -2 9 11 14 -8 15 -3 18 12
lock+room 5 -2 8 4 14 6 18 -2
lock+squeak 10 -2 14 -3 15 11
lock+street 14 8 15 6 18 -7
lock+stuck 5 6 8 -5 14 6
lock+supposed 15 8 18 -6
lock+vehicle 8 -9 14 4 15 10 18 6
lock+way 8 19 14 -2 15 -2 16 -2 18 -4
lock+we 14 6
lock+work 8 2
loose+masonry 6 -7 14 20 16 -6
loose+meter 14 7
loose+much 6 9 12 -3 14 4 16 -8
loose+news 16 3
loose+nobody 5 2 6 -3 7 -2 12 6 14 8 16 -3 18 -4
loose+noise 2 -8 10 8 16 2
loose+not-move 7 9 14 -7
loose+old 6 -3 9 -2 14 -7 16 -4 18 24
loose+open 2 8 6 2 10 -5 14 3 16 -6
loose+paper 7 -4 14 8 16 4 18 -2
loose+past 2 -4 4 -2 6 5 10 6 14 -5
loose+person 4 -2 6 16 10 3 16 -4 18 -6
loose+piece 7 -5 14 12 16 -2
loose+pipe 7 3
loose+power 2 21 10 -15 14 -4
loose+railing 6 4 14 3 16 -3
loose+room 1 5 6 10 7 -3 16 -8
loose+routine 2 3 9 13 14 -2 16 -2 18 -8
loose+safety 14 2
loose+smell 16 7 18 -2
loose+smoke 1 9 6 -6 16 -3
loose+socket 2 -8 10 9
loose+soon 6 20 14 -14
loose+spark 2 -10 6 14 14 -2
loose+squeak 6 3 9 -2 10 -2 14 8
loose+street 2 4 5 -2 6 22 7 -6 9 -3 10 -5 14 20 15 -2 16 -9 18 -11
loose+stuck 2 3
loose+supposed 6 -4 14 6 16 -2
loose+surface 6 -7 7 16 14 4 16 -2 18 -4
loose+threat 16 3
loose+tobacco 6 -3 14 13 16 -10
loose+tree 6 7 14 -11 16 13 18 -2
loose+vehicle 6 4 10 -2 14 17 15 -2 16 -2 18 -9
loose+wall 2 12 6 4 10 -2 14 -3 16 -5
loose+water 6 -2 7 11 9 6 14 -12 16 -2
loose+way 1 -2 2 -4 3 -2 4 -3 5 -2 6 18 7 -3 10 7 14 7 18 -8
loose+we 5 21 6 21 7 -2 9 -4 10 -3 14 -7 18 -15
loose+weapon 6 -6 16 8
loose+wire 2 8 4 -2 6 3 10 7 14 -8 16 -3
loose+work 6 2 9 11 14 -2 16 -3 18 -3
lying+masonry 4 -3 6 10 14 -6
lying+much 9 -8 16 8
lying+noise 16 3 17 -2
lying+not-move 4 9 16 -3
lying+not-work 4 6 16 -4
lying+old 16 8 18 -3
lying+open 4 3 6 -3 14 19 16 -6 18 -8
lying+person 3 2 4 6 6 -3 10 -2 12 -3 14 3 15 -2 17 -2 18 10
lying+pest 3 -5 6 -2 16 13
lying+piece 6 11 16 -9
lying+room 14 5 18 -3
lying+routine 3 -3 16 6
lying+smell 0 2
lying+socket 2 6 10 -2 16 -2
lying+street 3 4 4 26 6 -2 9 -2 10 -2 12 -3 14 5 15 -3 16 -8 18 -10
lying+surface 14 5 18 -3
lying+threat 3 -5 6 7
lying+tree 6 7 14 -4 16 8 18 -5
lying+vehicle 4 -5 16 6
lying+wall 3 -5 6 -2 16 10
lying+water 2 8 9 -8 16 6
lying+way 2 2 4 6 6 8 14 -4 16 -3 18 -3
lying+we 3 -9 6 7 16 5
lying+wet 2 6 10 -2 16 -2
lying+wire 2 38 7 -2 9 -2 10 -6 11 -2 14 -3 16 -6 18 -7
masonry+much 4 4 6 -19 16 20
masonry+news 6 4 18 -3
masonry+nobody 6 -2 14 2
masonry+noise 5 -2 6 -2 14 13 16 -6
masonry+not-move 14 -5 15 7 18 6
masonry+not-open 14 7 18 -3
masonry+not-work 13 6
masonry+old 1 6 3 -3 7 7 8 -2 14 -9 17 -2 18 11
masonry+open 5 -2 6 2 8 2 14 4 16 5
masonry+paper 6 -13 14 5 16 17 18 -5
masonry+person 1 5 3 -3 4 2 5 -3 7 5 14 -5 15 -2 16 5 17 -2 18 4
masonry+piece 6 14 14 -12 16 8 18 -2
masonry+railing 12 6 14 -15 18 14
masonry+room 6 -11 10 -2 14 42 16 -7 18 -10
masonry+routine 6 -4 7 -2 9 -2 10 -2 11 -2 12 11 14 -6 15 -3 18 18
masonry+socket 2 2
masonry+soon 6 31 14 -11 16 -2 18 -7
masonry+street 6 -19 13 4 14 7 16 8 18 8
masonry+stuck 18 2
masonry+supposed 6 -5 14 4 16 2
masonry+surface 1 7 3 -4 6 -2 7 7 8 -2 14 -5 16 -5 17 -2 18 10
masonry+threat 6 -4 16 6
masonry+tobacco 6 -2 8 -3 14 7
masonry+vehicle 6 -4 13 6 14 -15 15 5 16 -2 18 17
masonry+wall 12 5 14 17 16 -6 18 -7
masonry+water 15 -4 18 6
masonry+way 1 7 6 -13 7 -2 9 -2 10 -2 14 17 16 17 18 -10
masonry+we 6 18 12 -2 14 10 18 -14
masonry+wire 16 7
masonry+work 14 5 16 -5
meter+much 9 -2 10 7 14 2 18 -4
meter+not-close 0 -6 18 6
meter+old 2 -2 14 3
meter+open 2 -2 7 -2 9 -2 16 6
meter+paper 9 -2 10 3 14 4 18 3
meter+past 9 9 18 -5
meter+person 2 -2 9 9 10 8 18 -10
meter+pipe 10 4 18 -2
meter+power 9 -2 10 19 14 -4 16 -2 18 -4
meter+room 16 6 18 -2
meter+routine 0 -7 11 -2 16 5 17 2 18 9
meter+sewage 2 -2 7 -2 9 -2 16 6
meter+smell 0 29 9 -2 10 -2 16 -7 18 -9
meter+soon 0 7 18 -4
meter+spark 2 11 18 -2
meter+street 0 -2 9 6 14 2 16 6 18 -8
meter+supposed 0 7 18 -4
meter+tree 9 6 16 6 18 -7
meter+water 2 -13 7 -6 9 12 10 -3 11 -2 14 3 18 15
meter+we 0 6 9 -4 17 5 18 -5
meter+work 10 6 18 -6
monoxide+ringing 0 14 1 -4 15 -2
monoxide+room 0 10 18 -3
monoxide+wall 0 2
move+much 2 2 9 -2 12 5 13 -2
move+noise 17 6 18 -4
move+not-work 15 4 18 -2
move+open 3 7 9 -2 14 -2 16 -3 17 5
move+paper 9 -2 14 -2 18 7
move+past 14 7 18 -6
move+person 1 -2 3 6 14 -2 18 2
move+pipe 0 6 14 -6
move+ringing 5 2
move+routine 3 -2 6 -2 14 7 16 -2 17 -2 18 5
move+shock 2 2 13 -2
move+street 14 -4 18 8
move+surface 14 9 18 -9
move+threat 18 2
move+water 3 6 18 -4
move+way 14 3 18 -2
move+we 3 3 6 -2 7 2 9 -4 10 -2 14 8 15 -2 16 -2 18 4
move+weapon 3 9 18 -8
move+wet 7 6 18 -4
much+news 4 4 7 4 17 -5
much+noWater 7 -2 9 22 18 -14
much+nobody 6 -2 7 2 14 -2 16 5
much+noise 4 3 7 -5 17 9 18 -3
much+not-close 14 6 18 -3
much+not-hold 8 2
much+not-leave 5 -2 9 -3 18 5
much+not-open 7 -2 9 5 18 -3
much+not-rise 4 8 18 -3
much+not-stop 6 -2 7 6 9 -2
much+not-work 5 -2 7 -3 9 4 18 6
much+open 1 16 3 2 6 -2 7 4 9 -10 14 15 15 -2 16 -3 17 3 18 -15
much+paper 1 2 7 6 9 -3 10 4 16 -2 18 3
much+past 1 -2 9 6 10 4 16 2 18 -10
much+person 1 4 4 12 5 -3 7 4 9 -4 10 2 11 -2 12 8 14 -7 16 -2 17 2 18 -13
much+piece 6 4 14 -3
much+pipe 0 2 6 -2 7 4 9 4 18 -6
much+power 2 4 10 9 14 -4 18 -5
much+railing 6 6 14 -4
much+rain 7 -6 9 12 14 -2 16 -4
much+ringing 9 -2 10 -2 14 -3 17 34 18 -16
much+room 0 5 5 5 7 6 9 -6 10 2 11 3 13 -2 14 12 16 -7 17 -2 18 -10
much+routine 3 6 12 5 14 -2 16 4 18 -10
much+safety 14 -8 15 -3 17 9 18 4
much+sewage 7 -6 9 17 14 -5 17 -2
much+shock 2 3 13 -3
much+smell 0 6 9 -2 16 8 18 -6
much+smoke 1 14 2 -2 4 -4 18 -2
much+socket 8 -3 10 7 14 -3
much+soon 6 3 14 -3
much+spark 6 2
much+squeak 6 12 7 -4 9 8 14 -19 17 12 18 -3
much+street 4 -4 6 -5 7 -5 9 11 14 29 15 -2 16 -4 18 -11
much+stuck 0 7 1 -3 2 3 10 2 13 3 14 -3 16 -9 18 4
much+sulphur 0 6 16 -6
much+supposed 4 -4 9 3 14 6 18 -4
much+surface 7 -4 9 -2 16 18 18 -6
much+threat 3 7 9 3 18 -6
much+trapped 5 7
much+tree 0 2 1 2 3 2 5 2 6 6 7 2 9 -4 14 -11 16 -6 17 -2 18 11
much+vehicle 1 4 7 17 9 -14 14 -8 15 -4 16 10 18 3
much+wall 3 -4 6 -2 7 6 9 -4 16 2 17 8 18 -2
much+water 7 5 8 -4 9 7 11 -2
much+way 0 4 7 -3 9 15 12 5 14 -17 16 11 18 -8
much+we 0 -2 2 3 5 5 7 -4 9 8 10 -4 14 7 18 -10
much+weapon 3 6 18 -3
much+wet 7 10 9 3 14 -5
much+wire 1 2 2 3 14 -4
much+work 4 -2 7 -4 9 3 12 6 13 3 14 -6 16 -2 18 7
news+noise 1 2 3 -5 4 3 7 3 9 5 15 2 17 -8 18 3
news+not-close 14 3
news+not-open 15 4 18 -3
news+person 0 2 3 -2 5 8 9 3 12 -4 15 -3 17 -4
news+pipe 0 5 18 -4
news+ringing 1 2
news+room 3 -3 8 4 9 5 14 -2 18 -2
news+routine 0 3 18 -2
news+stop 15 4 18 -3
news+water 3 -5 7 3 9 4
news+way 3 -3 4 8 16 2 18 -6
news+we 1 4 3 -6 4 5 18 -3
news+weapon 0 4 3 -6 4 7 9 3 18 -3
noWater+nobody 9 7 18 -6
noWater+paper 9 4
noWater+room 9 3
noWater+surface 9 -5 13 11 14 -2
noWater+water 9 7 18 -4
noWater+way 9 14 16 -2 18 -4
noWater+we 9 8 18 -6
nobody+not-close 8 2
nobody+not-leave 5 -2 9 -3 18 5
nobody+not-open 7 2
nobody+not-work 5 8 9 -4 11 2 12 -5 16 -2 18 9
nobody+open 3 3 5 -10 12 10 18 -4
nobody+paper 6 -6 9 -2 14 9
nobody+past 9 -5 14 8 16 -5 18 6
nobody+person 5 -4 6 -2 7 8 12 5 16 6 18 -7
nobody+pipe 7 -2 9 9 14 -4
nobody+ringing 1 -2 15 2
nobody+room 1 2 6 -6 10 2 14 5
nobody+spill 16 -4 18 5
nobody+squeak 15 2
nobody+street 5 -2 6 -2 12 5 14 4 18 -2
nobody+stuck 5 -13 12 21 18 -3
nobody+supposed 1 -7 5 -2 9 -2 11 6 12 2 18 6
nobody+surface 9 -3 14 6 18 -3
nobody+threat 3 5 14 3 18 -6
nobody+tree 6 -5 11 -2 16 10 18 -2
nobody+vehicle 1 -10 5 -4 11 2 12 4 18 9
nobody+wall 7 6 18 -2
nobody+water 7 9 9 -4
nobody+way 3 2 9 -4 11 3 16 9 18 -4
nobody+we 3 2 5 13 6 -6 7 3 9 -2 12 -6 14 4 15 -2 16 -5 17 -3 18 7
nobody+work 12 6 14 -4
noise+not-close 8 -6 17 9
noise+not-open 15 4 18 -3
noise+old 17 5 18 -5
noise+open 3 4 5 6 6 -2 7 2 9 -7 12 -8 14 3 16 -4 17 3 18 7
noise+paper 14 5 17 6 18 -10
noise+past 10 -2 17 5
noise+person 1 -4 3 -3 5 -2 10 -3 11 2 13 -2 14 4 15 -2 16 -6 17 36 18 -12
noise+pipe 7 6 9 -8 11 6 17 -2
noise+room 3 -9 8 -7 9 2 10 -2 14 -2 17 20 18 8
noise+routine 17 13 18 -11
noise+safety 17 4 18 -3
noise+smell 1 2 2 -2
noise+socket 2 -8 10 9
noise+spark 1 4 2 -4
noise+squeak 14 -2 17 7
noise+street 1 2 14 6 17 3 18 -8
noise+stuck 1 4 5 6 10 -2 12 -6 13 -6 14 -2 16 8 17 -8 18 14
noise+supposed 0 3 17 -2
noise+threat 3 -7 16 2 17 -6 18 15
noise+tree 6 -5 16 7
noise+water 0 2 3 -5 7 -3 9 5 16 6 17 2 18 -2
noise+way 6 3 7 -2 8 5 16 6 17 -4
noise+we 5 -8 10 -2 12 7 13 -2 14 -2 16 -2 17 25 18 -9
noise+weapon 3 -5 17 -4 18 15
noise+wire 2 -13 10 17 17 -2
noise+work 10 -2 14 9 16 -5 17 -17 18 17
not-breathe+person 4 6 18 -2
not-breathe+smell 4 -6 16 10
not-breathe+stuck 1 9 4 -7
not-breathe+way 1 22 4 -17
not-close+not-leave 5 2 8 5 14 -5
not-close+not-open 7 8 9 -8
not-close+not-work 8 -4 14 14
not-close+open 7 6 8 3 9 -6
not-close+person 8 -6 14 13 18 -4
not-close+room 5 -6 7 -2 8 14 14 11 18 -7
not-close+smell 0 -6 13 2 14 -3 16 -4 18 17
not-close+tree 14 6 18 -3
not-close+water 7 7 9 -7 14 6 18 -3
not-close+way 8 27 9 -2 10 -2 14 2 16 -3 17 -2 18 -7
not-close+we 5 6 14 -2
not-hold+way 8 19 14 -2 15 -2 16 -2 18 -4
not-leave+not-work 5 -17 9 -4 13 4 18 23
not-leave+past 14 -3 18 7
not-leave+person 5 11 13 2 18 -3
not-leave+ringing 5 -3 13 4
not-leave+room 5 7 8 3 18 -4
not-leave+street 5 -2 14 7
not-leave+stuck 5 5 8 -2
not-leave+vehicle 5 -10 8 -2 14 4 15 -2 16 3 18 15
not-leave+way 5 -4 8 -2 14 -5 16 4 18 11
not-leave+we 1 7 5 2 9 -3 14 -4
not-move+person 4 8 15 -3 16 -3 18 4
not-move+pipe 7 4 14 -4
not-move+street 4 2
not-move+vehicle 14 -4 15 6 18 3
not-move+water 7 -3 12 4 15 -4 18 5
not-move+way 4 4 16 -2
not-move+we 5 12 12 -11
not-open+not-work 5 24 10 -3 11 -2 12 -2 13 -2 14 -3 15 4 16 -2 18 -8
not-open+old 1 2
not-open+open 7 6 9 -5
not-open+paper 13 3 18 -2
not-open+person 1 6 4 -2 5 5 15 5 16 -3 18 -3
not-open+room 4 -2 5 14 14 -2 18 -2
not-open+routine 15 -4 18 6
not-open+safety 15 -2 18 5
not-open+smoke 1 6 16 -3 18 -2
not-open+stop 15 4 18 -3
not-open+street 7 -14 9 14
not-open+stuck 5 4
not-open+tree 7 -2 9 5 18 -3
not-open+water 7 -6 9 10 18 -3
not-open+we 5 4 7 -2 8 -4 9 -2 13 2 16 2 18 4
not-rise+person 4 10 18 -3
not-rise+room 1 -2 4 10 18 -4
not-stop+pipe 6 -2 7 19 9 -2 14 -3 18 -2
not-stop+tree 7 2 9 -2
not-stop+wall 6 -4 7 7 14 -2
not-stop+water 7 14 9 -11
not-stop+we 0 3
not-work+open 6 -2 18 5
not-work+paper 4 -2 10 8 11 5 18 -7
not-work+past 7 -5 11 5
not-work+person 4 34 6 -2 11 2 12 -2 14 -2 16 -4 17 -2 18 -16
not-work+power 0 -5 10 -6 11 -2 13 15
not-work+ringing 5 -3 13 4
not-work+room 0 -5 5 6 7 -3 10 15 11 -3 15 -2 18 -3
not-work+routine 10 10 11 4 18 -7
not-work+smell 0 4 13 2 18 -3
not-work+socket 2 -2 10 24 14 -2 15 -2 16 -2 18 -7
not-work+spill 7 -5 11 5
not-work+street 9 -7 10 28 14 -6 18 -7
not-work+stuck 4 6 5 14 12 -6 16 -2 18 -4
not-work+supposed 9 -6 10 12 18 -2
not-work+water 7 -6 9 12 11 -5
not-work+we 5 7 9 -3 11 8 12 3 16 -2 18 -6
old+open 6 8 8 -2 18 -2
old+paper 10 2 12 -2 14 -2 17 6
old+past 5 -2 12 3
old+person 1 5 3 -3 5 18 7 5 12 -9 14 -11 16 -4 18 6
old+pipe 7 6 9 5 14 -4 18 -2
old+railing 18 2
old+room 14 -2 16 4
old+routine 5 -2 7 -2 9 10 14 -2
old+sewage 7 -2 9 11 18 -2
old+smell 1 2
old+socket 2 -7 10 -3 16 18 18 -3
old+street 6 -2 14 2 16 7 18 -3
old+stuck 6 6 10 2 12 -2 14 -3 16 -5 17 6 18 -3
old+supposed 1 6 12 7 14 -2 16 2 18 -8
old+surface 1 4 3 -3 7 -3 16 2 18 7
old+tobacco 6 8 8 -2 18 -2
old+tree 6 12 16 -7 18 -3
old+vehicle 6 8 16 -5 18 -2
old+water 2 -2 7 -10 14 16
old+way 1 9 14 -7 16 11 18 -8
old+we 2 -4 5 -2 7 2 9 -2 12 2 14 -2 16 5 17 3 18 -2
old+wire 2 -7 10 -4 16 18 18 -3
open+past 6 5 11 5 14 -5 18 -4
open+person 1 -5 3 6 4 4 6 -6 11 4 16 5
open+pipe 0 3 7 2 9 7 16 -6 18 -2
open+power 2 13 10 -8 14 -4
open+rain 7 -6 9 6
open+room 14 5 16 -3
open+routine 6 -2 7 -3 9 7 14 -2 15 6 16 -2 18 -3
open+sewage 2 -2 7 -13 9 -2 16 19
open+smoke 1 -8 16 10
open+soon 0 -6 3 5 7 5 9 4 14 -9 18 6
open+street 2 5 4 4 7 -8 9 9 10 -5 14 -10 15 5 18 4
open+stuck 2 2 6 8 10 2 14 -3 16 -8 18 5
open+supposed 7 6 9 -5 14 3 18 -2
open+surface 8 -2 16 4
open+threat 3 -4 9 3 18 3
open+tobacco 6 8 8 -3 14 5 16 5 18 -6
open+tree 2 3 3 4 6 21 14 -11 16 -10 18 -4
open+vehicle 6 16 14 -7 15 6 16 -5 18 -7
open+water 3 -2 7 6 9 6 14 -3 16 -2
open+way 0 -2 3 3 6 5 7 -4 9 2 14 5 16 2 18 -4
open+we 0 5 3 6 5 -3 10 3 11 3 14 -8
open+weapon 3 11 18 -8
open+wet 7 3 9 8 14 -2 18 -2
open+wire 2 13 10 -7 14 -4
open+work 8 16 10 -2 14 5 15 -2 16 -2 18 -9
paper+past 9 4 10 -2 13 8 14 2 18 -3
paper+person 4 -8 11 5 12 4 14 -2 16 -2 17 6 18 2
paper+piece 6 -4 7 -6 14 9 16 3
paper+pipe 7 -11 18 15
paper+power 10 2
paper+railing 6 -3 14 7
paper+room 3 -4 6 -8 7 11 14 7 18 -2
paper+routine 4 -2 9 -2 10 5 11 6 13 5 14 -5 15 -2 16 -2
paper+safety 18 3
paper+shock 1 -2 2 -4 13 9 18 -2
paper+smell 0 -5 13 6
paper+smoke 1 2
paper+soon 14 10 18 -2
paper+spark 2 -2 13 3
paper+squeak 12 8 18 -6
paper+street 6 -2 7 -4 9 -2 10 3 14 14 16 6 17 -2 18 -8
paper+stuck 1 -2 10 2 12 -2 14 -3 17 6 18 3
paper+supposed 18 4
paper+threat 3 -15 6 -7 8 -2 9 6 10 4 14 3 15 4 16 3 18 8
paper+trapped 2 -5 5 -11 10 7 18 10
paper+tree 1 -2 14 -4 16 -3 18 12
paper+wall 6 -8 14 8
paper+water 2 -5 3 -2 7 -5 9 -16 10 6 16 5 18 22
paper+way 2 -3 6 -3 9 -2 10 3 16 3 18 4
paper+we 2 -3 3 -12 5 -9 6 -7 9 6 10 6 11 2 14 4 15 3 18 15
paper+work 10 5 18 -3
past+person 0 -2 2 -4 4 -20 9 3 10 3 11 4 12 2 13 2 14 -2 18 16
past+piece 14 4 18 -3
past+pipe 7 -8 9 7 14 16 18 -10
past+power 9 -4 11 7
past+railing 9 -4 11 2 18 6
past+ringing 10 3 15 5 18 -3
past+room 1 -2 7 -14 9 14 14 -2 15 6
past+routine 0 -2 4 -7 5 -2 9 -8 10 2 11 4 12 4 13 3 14 2 18 5
past+smell 0 2 11 -2
past+smoke 1 -2 16 3
past+spill 7 -11 9 -4 11 6 18 11
past+squeak 9 2 12 3 14 -3
past+street 5 -2 12 2 14 -5 15 -8 18 18
past+stuck 5 -14 12 15
past+surface 9 -4 14 15 18 -9
past+tree 6 2 9 2 14 -6 15 5 18 3
past+vehicle 6 4 12 2 14 -8 15 -6 18 12
past+wall 1 -7 14 16 18 -6
past+water 9 9 11 6 18 -7
past+way 1 -11 2 -3 9 -3 10 4 14 15 16 8 18 -9
past+we 4 -12 5 -5 7 -3 9 14 12 4 15 3 16 2
past+wire 2 -5 4 -2 10 6
past+work 2 -6 4 -5 10 4 17 6 18 5
person+pest 3 -3 6 -2 15 -5 16 15 18 -3
person+piece 0 7 14 -10 16 4 18 6
person+pinned 5 12 18 -4
person+pipe 0 11 7 4 11 6 14 -6 17 2 18 -9
person+power 9 -4 10 14 11 6 12 -5 18 -7
person+railing 6 2 9 -4 12 2 18 6
person+rain 9 -2 14 4
person+ringing 1 8 4 14 5 13 12 -9 14 -2 15 -5 16 -3 17 -2 18 -11
person+room 0 -3 3 14 4 5 5 8 6 -2 7 6 8 -5 9 -2 10 3 11 -2 12 -2 13 -2 14 -4 15 -4 18 -7
person+routine 3 -4 4 -6 5 -2 6 -2 10 4 11 4 12 2 15 9 16 3 18 -6
person+safety 9 5 15 -3 17 2 18 -2
person+sewage 7 5 9 -4
person+shock 2 6
person+smell 0 2 2 2 7 -2 12 -4 16 10 18 -5
person+smoke 1 -17 16 27 18 -4
person+socket 2 6 10 -2
person+soon 6 -9 10 3 14 19 16 -3
person+spark 2 3 7 -2
person+spill 18 3
person+squeak 6 6 18 -6
person+stop 9 7 14 -3 15 2 18 2
person+street 0 5 1 -2 2 -2 3 8 4 -3 5 -2 6 9 9 2 10 -2 12 -5 15 3 16 -3 17 -2 18 -4
person+stuck 1 2 2 2 4 -2 5 10 7 -2 10 2 12 -8 14 5 17 2 18 -7
person+sulphur 14 -4 16 22 18 -7
person+supposed 1 -2 4 -5 5 -4 9 9 10 4 11 -3 12 3 16 3
person+surface 1 9 3 -3 7 5 16 -7 17 -2 18 3
person+threat 3 24 4 -2 6 4 16 -2 17 -2 18 -13
person+tobacco 5 -2 9 -2 12 -4 14 -2 16 29 17 -2 18 -10
person+trapped 5 8 18 -4
person+tree 1 2 6 14 7 -4 9 -5 14 3 16 -14 18 11
person+vehicle 3 6 4 -5 6 2 9 -2 10 -3 14 -4 15 14 17 -3
person+wall 1 -2 2 7 3 -5 4 2 6 -4 7 2 12 -2 14 -4 16 14 17 9 18 -9
person+water 2 2 6 2 9 -3 10 -2 12 -2 17 4 18 2
person+way 1 -10 3 -2 4 6 5 -2 6 -5 7 -8 9 -4 11 -4 12 7 14 12 15 -2 16 2 17 6 18 7
person+we 0 3 1 -3 2 2 3 15 5 -5 6 2 7 2 9 6 10 -3 12 4 13 -2 14 2 15 4 16 -5 18 -20
person+weapon 3 8 4 -2 6 -2 7 -2 9 2 10 6 12 -2 15 2 16 -2 17 -4 18 5
person+wet 7 2
person+wire 2 2 4 -2 10 5
person+work 2 -3 4 -3 12 6 14 7 16 -5 17 -16 18 18
pest+routine 3 -3 16 6
pest+wall 3 -3 16 6
pest+we 3 -5 6 -2 15 -6 16 17
pest+weapon 16 2
pest+wire 2 3
piece+pipe 0 4 7 -4 9 -2 14 8
piece+room 6 13 14 -9
piece+street 0 5 4 -2 6 -6 7 -5 9 -2 14 21 18 -4
piece+surface 6 4 14 -3
piece+threat 6 -6 16 7
piece+vehicle 6 2
piece+wall 6 4 14 -3
piece+way 6 2 14 -7 16 8
piece+we 6 21 9 -2 16 5 18 -17
piece+wire 10 -2 14 17 18 -9
pinned+vehicle 5 7 18 -4
pinned+wall 5 3
pinned+we 5 10 16 -2 18 -3
pipe+power 0 -2 9 -2 11 9
pipe+room 7 2 9 -5 11 8
pipe+routine 0 3 6 -2 7 -3 9 20 10 2 11 -4 14 -2 16 -3 18 -6
pipe+sewage 7 7 18 -2
pipe+smell 0 2
pipe+soon 6 -2 7 6 9 6 16 -3 18 -3
pipe+spark 2 -7 11 9
pipe+spill 7 13 9 -4 14 -2
pipe+squeak 9 2 14 -2
pipe+street 0 10 7 4 9 -9 11 3 14 -2
pipe+stuck 7 10 14 -6 17 -2
pipe+sulphur 0 2
pipe+supposed 9 2 11 2 18 -2
pipe+surface 9 -2 14 4 18 -3
pipe+tree 7 5 9 -5 14 7 16 -3
pipe+wall 6 -4 7 -3 14 8
pipe+water 0 -2 3 -2 7 3 9 -4 14 -2 16 -4 17 18 18 -3
pipe+way 0 -5 3 6 7 9 9 -9
pipe+we 6 -2 7 24 9 3 14 -3 18 -18
pipe+weapon 0 3 18 -2
pipe+wet 7 6 18 -2
power+room 0 -5 10 28 11 -3 13 6 14 -3 16 -2 18 -12
power+routine 10 26 14 -2 18 -16
power+socket 10 13 18 -6
power+street 2 9 10 -6 14 -2
power+stuck 2 3 14 -2
power+tree 2 3 14 -2
power+vehicle 10 6 18 -5
power+water 0 -2 2 -8 9 -6 10 14 11 5
power+way 10 10 16 -2 18 -2
power+we 10 4 11 2 13 -2 18 -3
power+wire 2 21 10 -15 14 -4
railing+routine 0 -2 4 -2 9 -6 10 -2 11 2 12 6 14 10
railing+safety 14 7 18 -4
railing+shock 2 2
railing+stuck 18 2
railing+surface 6 -2 14 12 16 -2 18 -2
railing+wall 6 2 14 5 16 -2
railing+water 9 -4 11 7
railing+way 6 23 11 -4 14 -13 16 -5 18 4
railing+we 5 -2 6 2 12 7 14 -2 18 -3
rain+room 7 27 9 -9 14 -4 18 -5
rain+street 7 -11 9 23 14 -2 16 -4 18 -2
rain+stuck 9 2
rain+supposed 9 4
rain+water 7 6 9 2 13 4 14 -2 18 -3
rain+way 7 -8 9 8 14 3
rain+we 14 4
rain+wet 7 -2 9 5 14 -2
ringing+room 1 11 15 -2 18 -2
ringing+safety 1 6 15 -4
ringing+smell 1 6 15 -4
ringing+smoke 1 3 15 -2
ringing+wall 0 2
ringing+we 1 6 15 -2
ringing+work 1 -2 7 -2 15 8 18 -3
rise+we 0 8 11 -3
room+routine 10 -2 14 -2 15 4 16 4 17 3 18 -3
room+shock 2 2 10 -2
room+smell 0 11 13 -3 14 -2 16 10 18 -6
room+smoke 1 -3 6 -3 16 10 18 4
room+socket 2 5 10 7 14 -2 18 -3
room+spill 7 14 9 -8 18 -2
room+squeak 2 3 10 -2 17 3
room+street 0 -2 9 -5 10 9 11 5 14 -7 15 2 16 8 18 -9
room+stuck 0 3 4 -2 5 8 8 -5 13 3 14 8 15 -2 16 -5 18 -3
room+sulphur 0 9 16 -8
room+supposed 9 -6 10 4 11 5
room+surface 10 -2 14 26 16 -3 17 -2 18 -9
room+threat 3 -4 18 5
room+tobacco 1 -8 14 5 16 9 18 -2
room+touch 2 4 10 -4
room+trapped 5 10
room+tree 0 6 6 3 18 -6
room+vehicle 5 -2 8 -3 10 -3 11 -2 14 5 15 5 16 -2 17 -2 18 9
room+wall 1 20 6 -9 10 -2 14 2 16 -2 18 -3
room+water 3 -5 7 10 9 3 14 -2 18 -2
room+way 0 3 1 2 6 -3 14 2 16 2 18 2
room+we 3 8 5 5 6 -3 8 -3 9 -3 13 -3 14 15 15 -3 16 -2 17 -6 18 -5
room+weapon 3 -13 9 6 17 -10 18 18
room+wet 0 -5 16 8
room+wire 10 23 14 -5 18 -11
room+work 7 -2 10 2 13 7 14 -2 15 4 18 -5
routine+safety 9 3 11 -2 14 -3 15 -6 16 -2 18 18
routine+sewage 7 -2 9 11 18 -2
routine+smell 0 -5 12 -7 16 10 18 4
routine+socket 2 -5 10 13 18 -5
routine+soon 6 -2 7 -3 9 8 16 -2 18 -2
routine+squeak 14 10 15 -2 18 -3
routine+street 0 -2 10 -2 14 -5 15 5 16 3 18 6
routine+stuck 14 -5 18 11
routine+supposed 9 5 18 -2
routine+surface 9 2
routine+tree 16 13 18 -9
routine+vehicle 10 2 14 -2 15 6 18 -5
routine+wall 2 2 3 -3 6 -3 12 12 14 2 18 -5
routine+water 0 -2 7 -10 9 18 11 6 14 4 18 -10
routine+way 11 -5 12 5
routine+we 1 -3 3 -2 4 -7 5 -3 6 -2 7 -9 10 -3 11 4 12 11 14 8 15 8 16 -2
routine+weapon 0 3 18 -2
routine+wire 2 -5 10 27 14 -3 15 -2 18 -10
routine+work 7 -6 14 5
safety+smell 1 6 15 -4
safety+smoke 1 6 15 -4
safety+squeak 5 -3 6 -2 9 -2 10 -2 12 -4 14 29 15 -4 17 4 18 -8
safety+supposed 15 -3 18 5
safety+surface 14 3 18 -2
safety+vehicle 14 -4 15 -4 18 16
safety+way 14 6 17 -2
safety+we 5 -3 6 -2 9 -2 12 -3 14 2 15 -5 16 -2 17 5 18 16
sewage+smell 0 -2 7 5 9 21 16 -11 18 -2
sewage+squeak 7 -6 9 14 14 -2 17 -2
sewage+street 7 -3 9 11 14 -6
sewage+supposed 9 2
sewage+vehicle 7 -4 9 9
sewage+water 2 -2 7 -2 9 -2 16 6
sewage+way 7 2
shock+socket 2 3 10 -2
shock+touch 2 4 10 -4
shock+water 2 5 9 -4
shock+we 2 3
smell+smoke 1 18 15 -4 16 -6
smell+socket 1 -7 2 16 10 -7
smell+soon 0 9 18 -6
smell+spark 2 13 7 -3 10 -7
smell+stop 0 -6 9 6
smell+street 0 10 16 -7 18 -2
smell+stuck 0 6 2 4 7 -2 16 -7
smell+sulphur 0 11 16 -8
smell+supposed 0 7 18 -5
smell+surface 14 -6 16 11
smell+tobacco 0 25 7 -2 16 -13 18 -4
smell+tree 0 7 16 -6
smell+wall 14 -4 16 20 18 -6
smell+water 2 4 7 -3
smell+way 0 6 1 3 9 -3 10 -3 13 -2 14 -3 16 22 18 -8
smell+we 9 6 16 7 18 -7
smell+work 0 -9 13 10
smoke+socket 1 -9 2 16 10 -3 16 -2
smoke+soon 1 2
smoke+street 1 -6 16 3 18 4
smoke+surface 1 7 16 -5
smoke+tobacco 1 -22 16 29 18 -2
smoke+tree 1 -2 16 3
smoke+vehicle 1 6
smoke+water 1 3
smoke+way 1 4 6 -3 16 10 18 -3
smoke+we 1 3 16 -2
socket+spark 2 16 10 -6 11 -2
socket+squeak 2 3 10 3 14 -2
socket+stuck 2 -3 9 16 10 2 14 -3 16 -2 18 -6
socket+touch 2 4 10 -4
socket+vehicle 10 6 18 -5
socket+wall 2 6 10 -5
socket+water 2 12 9 -4 10 -3
socket+way 2 28 10 -4 14 -2 16 -4 18 -7
socket+we 2 -4 10 11 14 -2 16 4 18 -6
socket+wet 2 3
socket+wire 2 -7 10 4 16 10 18 -2
socket+work 2 2 10 10 11 -3 13 -5 18 -2
soon+street 6 9 18 -7
soon+supposed 0 8 9 -4 14 -2 16 -3 18 8
soon+tree 6 9 14 -7
soon+vehicle 6 2
soon+way 0 -4 3 4 14 8 16 -2
soon+we 10 7 14 -3
soon+wet 7 9 9 -2 18 -3
spark+stuck 2 9 7 -4
spark+supposed 2 4 15 -2
spark+wall 2 10 10 -7
spark+water 2 4 7 -3
spark+way 2 3
spark+we 2 14 15 -4 18 -2
spark+work 2 2 11 -2
spill+way 9 -2 16 7 18 -4
spill+we 7 -5 9 -4 16 5 18 9
squeak+street 12 2 14 6 18 -6
squeak+stuck 10 3
squeak+tree 6 5 14 -5
squeak+vehicle 7 -4 9 7 10 -2 14 21 15 -2 16 -2 17 -2 18 -11
squeak+way 14 6 17 -2
squeak+we 5 8 12 -4 14 2 17 3 18 -4
stop+vehicle 7 -5 9 7
stop+water 7 -5 9 8
stop+way 7 -7 9 10
stop+we 0 -7 9 11 16 4 18 -2
street+stuck 2 2 6 -2 14 -7 16 -2 18 14
street+supposed 4 -4 7 -4 9 4 10 4 11 5 14 4 15 3 16 -6
street+threat 10 6 18 -6
street+tree 0 -2 1 -2 6 12 10 -3 14 -12 15 -2 16 31 18 -13
street+vehicle 1 5 4 -3 5 -2 6 -4 7 -2 9 -2 14 4 15 5 16 -4 18 9
street+water 7 -3 9 23 14 -8 18 -3
street+way 0 2 1 -2 6 -5 7 -5 9 18 14 15 16 -6 18 -9
street+we 6 -2 9 -8 10 5 11 5 14 -15 16 6 17 3 18 12
street+wet 7 -4 9 12 14 -4
street+wire 2 15 10 -3 14 -6 18 -2
street+work 10 -2 12 5 16 -4 17 -2 18 8
stuck+sulphur 0 8 16 -8
stuck+supposed 5 -5 12 5
stuck+tobacco 6 8 16 -5 18 -2
stuck+tree 0 7 1 -3 2 3 6 6 10 3 14 -3 16 -14 18 2
stuck+vehicle 5 -4 6 5 8 -3 9 -4 12 3 14 10 16 -4 18 3
stuck+water 2 6 7 -5 16 6
stuck+way 0 5 1 4 4 -4 9 -4 18 4
stuck+we 8 -3 9 -6 11 -2 12 -4 14 12 15 -2 16 2 18 7
stuck+weapon 13 11 18 -3
stuck+wire 2 3 14 -2
stuck+work 9 -8 10 13 14 -3 16 5 18 3
sulphur+tree 0 8 16 -8
sulphur+wall 14 -4 16 22 18 -7
sulphur+way 0 8 16 -8
supposed+touch 2 11 13 -5 18 -2
supposed+vehicle 1 -9 5 -2 9 -2 10 -2 11 4 12 2 14 -3 15 2 18 14
supposed+water 0 3 7 6 9 -4 14 -2 17 -2
supposed+way 4 -5 6 -3 7 -5 9 5 11 5 14 3 16 -5 18 10
supposed+we 2 15 13 -2 14 -4 15 -2
supposed+wet 7 -4 9 7
supposed+work 9 -5 18 6
surface+tobacco 8 -2 14 -4 16 16
surface+vehicle 14 -14 16 27 18 -7
surface+wall 6 -3 7 2 14 16 16 -5 18 -3
surface+water 6 -2 9 -2 14 7
surface+way 1 14 18 -7
surface+we 6 -3 14 6 16 11 18 -7
surface+wet 9 2
surface+work 14 3 18 -2
threat+water 3 -3 9 8 18 -3
threat+way 3 -2 6 -8 16 13
threat+we 3 21 5 -2 7 -2 8 -2 9 4 12 -2 15 2 17 -2 18 -12
threat+weapon 3 20 9 -2 18 -9
tobacco+tree 6 8 14 -2 18 -4
tobacco+vehicle 6 12 16 -7 18 -3
tobacco+water 9 -2 12 -2 16 8 18 -2
tobacco+way 6 -3 14 5 16 23 17 -2 18 -14
tobacco+we 14 -4 16 14
trapped+water 2 -5 10 7
trapped+way 2 -5 10 7 18 -2
trapped+we 2 -5 5 8 7 -2 10 5 15 -3 18 5
tree+vehicle 6 15 14 -6 16 -5 18 -3
tree+water 7 -6 9 4 14 3 18 9
tree+way 1 -2 2 -2 9 -2 10 -2 16 3 18 10
tree+we 5 5 6 -2 7 -3 9 5 10 -5 14 -2 16 16 18 -9
tree+weapon 3 6 18 -3
tree+wire 2 3 14 -2
tree+work 6 2 14 7 16 -3 18 -4
vehicle+water 7 4 9 7 14 -4 16 -4
vehicle+way 5 -2 7 -3 9 -2 11 6 14 -4 16 2 18 8
vehicle+we 8 -2 9 -4 10 3 14 6 18 3
vehicle+work 9 -5 18 6
wall+water 7 12 9 -8 14 -2
wall+way 2 4 6 15 14 -7 16 -6
wall+we 3 -3 5 -2 6 -4 7 29 14 4 18 -15
wall+wet 7 -2 9 -4 14 24 16 -3 18 -3
wall+wire 2 18 6 -2 10 -4 14 -5 16 -2
water+way 2 -5 7 5 9 12 10 3 14 -2 17 -2 18 -2
water+we 2 -2 3 4 5 -2 6 2 9 2 16 -2 18 2
water+weapon 3 3 9 5 18 -6
water+wet 7 4 9 7 14 -2 16 -3
water+wire 2 6
water+work 9 9 14 3 18 -7
way+we 1 4 2 -3 3 -4 4 2 5 -2 6 13 7 -2 9 2 10 5 13 -2 14 -6 16 5 17 -3 18 -5
way+weapon 3 14 4 4 8 -2 18 -10
way+wet 7 -6 9 9
way+wire 2 4 4 -3 6 -2 8 -2 10 22 14 -4 16 -4 18 -4
way+work 2 -4 4 -2 9 -4 10 5 12 6 14 4 16 -4 18 2
we+weapon 3 6 17 -5
we+wet 7 -6 9 13 18 -4
we+wire 2 -2 10 -2 14 5 16 6 18 -5
we+work 9 -8 10 -2 14 6 16 5 18 3
~<10> 3 -2 6 2 10 -3 13 3 14 -7 18 12
~<12> 3 -2 13 2 16 -2 18 3
~<14> 14 4 17 2 18 2
~<16> 5 -2 8 -2 12 2 14 3 16 -4 18 9
~<30> 3 -2 5 4 6 2 10 -3 12 -3 13 3 14 -7 18 10
~<ab> 5 10 6 -3 8 -2 9 2 14 -5 16 -4 17 -2 18 9
~<abe 1 3 3 -2 5 2 14 -3 16 -2 17 3
~<abf 6 5 9 5 18 -4
~<abg 1 -3 2 2 7 4 8 -3 9 -2 10 -4 13 2 14 3 15 5 16 -2 17 -2 18 4
~<abl 9 2
~<abo 1 -6 6 9 7 2 9 -2 14 -5 16 -3 17 5
~<abr 6 2 7 2 9 -3 18 5
~<abs 8 8 14 5 18 -7
~<abw 9 8 16 -3
~<acr 2 -5 10 7
~<add 7 4 9 -2 18 4
~<adv 3 -2 12 8 14 2 18 -3
~<aft 14 5
~<aga 0 2 2 -2 5 -2 7 -5 9 2 12 10 16 -7 17 -4 18 11
~<age 5 8 9 5 12 -5 14 -3 16 -2
~<ago 0 -2 3 3 16 2
~<agr 1 2 9 3 15 -4 16 2
~<air 0 4 1 8 5 -2 13 -2 14 2 18 -3
~<ala 1 3 5 7 10 -3 12 -3 14 -2 15 5 16 -2 17 8 18 -8
~<all 1 -4 2 -2 5 -6 6 -2 7 -2 9 6 10 7 11 -2 13 -2 16 -2 17 3 18 8
~<alr 5 2 9 -2 12 -2 14 5
~<alt 2 -3 3 -2 6 2 7 -3 10 -2 16 5 18 6
~<am> 1 -3 2 -3 3 2 4 -2 7 -4 8 -4 9 3 10 -2 11 -2 12 -2 13 2 14 2 15 -3 16 2 17 2 18 10
~<amb 18 4
~<an> 3 -2 4 -2 5 5 6 4 7 -4 9 -3 11 -2 14 8 16 2 18 -6
~<anb 12 2 18 7
~<and 0 3 1 2 4 4 5 4 6 3 9 -3 10 -3 11 -3 15 -3 16 -2 17 3 18 -3
~<anf 2 3 12 3 13 -2
~<ang 3 12 9 2 11 -2 15 -2 16 -5
~<ans 1 2 5 4 6 -3 7 -3 12 -2 14 -4 15 -2 16 4 18 7
~<ant 7 3 11 -3 18 5
~<any 1 2 4 2 5 -2 8 8 9 2 10 -2 14 -7 15 -4 16 2 17 -2 18 7
~<app 6 -6 8 -2 14 4 16 5 18 7
~<arb 3 -4 4 3 13 2 14 -5 16 -2 18 8
~<are 0 -2 2 2 3 9 4 2 6 2 7 2 9 -2 11 -3 12 -3 14 -7 16 -2 17 2 18 2
~<arm 2 3 3 2 4 5 13 -2 18 -3
~<aro 6 -3 11 2 15 5 16 -2 17 2
~<arr 6 2 7 2 9 -3 18 4
~<art 6 2 14 -2 18 3
~<as> 4 -2 10 7 14 -2 18 3
~<ask 5 -3 8 3 12 3 14 -6 15 -2 17 5
~<asp 14 7 18 -3
~<ast 6 4 14 -14 16 17 18 -3
~<at> 0 -3 1 -3 4 -2 6 -6 8 -4 10 4 12 -2 15 -10 16 8 17 21
~<att 3 -6 4 -4 7 -2 14 3 16 2 17 -2 18 15
~<auc 0 -2 6 -2 7 -3 9 3 10 2 13 2 14 -2 17 -2 18 9
~<auf 6 -2 8 2 9 -2 12 4 13 -3 14 -5 16 9
~<aus 0 7 1 4 3 -2 5 7 7 3 8 -2 12 -2 14 -6 15 8 16 -9 17 -5 18 -3
~<aut 1 -3 6 2 9 2 14 -4 18 12
~<awa 1 -3 2 4 3 2 5 -3 7 -2 8 -2 9 -3 18 10
~<awf 12 2 18 3
~<axe 3 -11 10 7 17 3 18 5
~<bab 11 3 14 -2 17 12 18 -8
~<bac 1 -3 5 4 7 13 9 6 10 -3 11 -3 13 3 14 -4 15 -3 16 7 17 -2 18 -12
~<bad 5 12 8 -2 10 -2 18 -5
~<bal 1 -3 3 -2 5 4 6 -6 7 -3 9 -2 10 -3 14 3 15 -2 16 2 18 15
~<ban 2 7 5 -2 6 -8 7 -2 9 -3 10 -9 14 27 15 -3 16 -6 17 16 18 -12
~<bar 1 -2 16 2 18 5
~<bas 7 8 9 3 14 3 15 -2 16 -3 17 3 18 -3
~<bat 0 6 3 10 4 3 6 -4 7 4 9 3 10 5 13 -8 14 2 15 5 16 -3 17 -3 18 -16
~<bau 0 -2 6 -8 7 -2 9 -4 10 -3 14 13 16 13 17 4 18 -6
~<be> 5 -3 6 -2 9 7 10 7 12 2 14 4 16 -2 18 -7
~<bea 6 2 14 -3 17 3
~<bec 7 -2 9 2 17 2 18 -2
~<bed 1 -3 3 2 8 -2 14 4 16 10 17 -2 18 -4
~<bee 1 -2 5 8 6 -2 9 2 12 -2 14 -5 15 7 17 -2 18 -4
~<bef 4 -2 5 -5 6 3 9 -4 11 2 16 -4 18 13
~<beg 7 4 9 -3 11 3 14 3
~<beh 0 -4 5 8 8 -2 11 -7 13 -3 16 3 18 9
~<bei 0 2 1 5 4 -2 7 4 10 -3 14 2 15 -2 16 -4 17 -2
~<bek 0 -3 3 4 9 2 14 -2 18 5
~<bel 0 6 1 -2 2 12 3 12 6 12 7 -3 10 7 11 -2 13 -8 14 -4 15 -7 16 -2 18 -19
~<ben 14 11 18 -2
~<ber 4 2 5 2 10 -2 12 -2 18 6
~<bes 0 -2 3 5 7 2 9 -4 10 -8 11 -2 14 9 15 -2 16 9 17 -3
~<bet 5 13 6 -2 9 -3 10 -2 14 2 16 -3 17 -2
~<bew 4 3 10 3 14 -2 15 3
~<big 6 10 14 5 16 -3 18 -3
~<bik 14 -3 15 20 18 -13
~<bil 4 -6 7 -3 9 3 13 3 16 4 18 3
~<bin 1 11 9 -2 16 -11 18 7
~<bir 2 2 4 -2 10 6 12 -3 14 -3 16 6
~<bis 9 -2 10 -2 14 -3 16 5 17 4 18 5
~<bit 0 5 1 -2 2 2 5 -2 6 -3 9 -3 10 4 11 8 12 -3 15 3 16 2 17 -2 18 -6
~<bla 1 8 2 2 4 -6 10 13 14 6 15 -2 16 -2 17 -2 18 -12
~<ble 2 -2 4 3 6 2 10 2 11 5 12 2 14 -6 16 2 18 -3
~<bli 1 -2 2 36 9 -3 10 -3 11 -2 13 2 15 3 16 -6 17 -2 18 -15
~<blo 0 7 1 -4 3 3 6 2 7 -2 10 -2 14 2 15 4 17 -2
~<blu 2 2 4 10 10 -4 14 -3 16 -3 18 4
~<bod 9 -3 16 4
~<boh 17 -7 18 10
~<boi 0 2 2 -3 7 -5 9 -4 11 11 16 -2 18 5
~<bol 5 12 6 2 14 12 15 -3 16 -2 18 -12
~<boo 7 23 10 -2 14 -4 18 -8
~<bor 3 -18 7 -3 9 4 10 5 14 4 15 2 17 2 18 9
~<bot 0 2 8 -4 14 -10 16 16
~<box 2 11 9 -2 10 -8 12 -3 13 2 14 -5 15 15 18 -3
~<bra 1 3 5 -2 6 6 7 5 9 -6 10 -2 11 6 12 -2 14 -4 15 2 16 4 17 -2 18 -5
~<bre 1 12 3 10 4 2 5 -4 6 -2 7 -2 10 2 11 8 13 -4 14 4 15 -2 16 -4 17 -2 18 -15
~<bri 2 -4 6 9 10 3 14 -2 15 3
~<bro 1 -2 2 -2 5 3 6 5 8 -4 12 -2 14 2 15 -3 16 8 18 -3
~<bru 7 -2 9 23 13 3 14 -3 16 -2 17 -2 18 -10
~<buc 7 2
~<bui 0 9 1 -2 6 -3 7 -3 8 8 9 2 14 -8 16 4 17 5 18 -5
~<bul 2 -11 7 7 10 17 14 -5
~<bur 1 -9 7 5 9 -4 10 13 11 -2 18 2
~<bus 6 7 7 -3 14 -5 18 6
~<but 10 -4 12 6 13 11 18 -8
~<buz 2 2 5 -2 7 3 9 -2 10 -4 14 -2 15 3 16 -3 17 14 18 -2
~<by> 0 5 1 -2 2 5 5 -4 6 11 7 -4 8 -2 10 -3 11 -2 12 6 14 -6 15 -3 17 -2
~<cab 2 -7 10 18 14 -2 18 -3
~<cag 9 -6 11 -5 18 12
~<cal 1 2 7 3 9 -2 10 -3 12 4 13 -3 14 6 15 -2 16 -4 17 -2 18 3
~<cam 1 -8 5 2 6 -3 7 8 9 -2 10 -2 11 2 13 -2 14 6 16 -3 18 2
~<can 1 4 2 4 3 -6 5 8 6 -2 7 3 8 6 9 -6 14 -9 15 7 16 -3
~<car 2 -3 5 -2 6 2 9 -4 10 8 11 -2 13 5 15 3 17 4 18 -12
~<cat 7 -3 14 -2 17 13
~<cau 1 18 6 2 14 -2 16 -4 18 -7
~<cei 0 -2 2 3 6 10 7 5 9 -4 10 -2 11 -2 14 6 15 -2 16 -3 18 -6
~<cel 1 -5 4 5 5 2 6 -2 7 -3 8 -2 9 -5 10 3 14 -3 16 2 18 10
~<cha 0 -3 7 3 9 -2 10 7 13 -3 15 3 16 -2 17 2
~<che 1 -4 7 -3 9 2 14 -2 16 5 18 2
~<chi 1 -2 3 -2 5 -2 6 7 8 -2 14 3
~<cis 7 3
~<cle 0 2 1 -2 4 2 7 -3 9 8 14 -3 16 -2 17 2 18 3
~<clo 0 -2 8 -3 13 2 17 5 18 2
~<cod 8 -5 11 3 18 5
~<col 2 -2 5 5 6 2 8 -3 9 4 11 6 16 -2 18 -4
~<com 1 4 2 -2 4 -2 5 -2 7 9 8 -2 9 -5 10 3 12 2 13 -2 14 -3 15 -3 16 3 18 2
~<con 6 -5 7 -3 9 -2 14 5 16 6 17 6
~<coo 0 9 13 2 16 7 17 -5 18 -4
~<cor 1 4 3 -4 6 -3 17 5
~<cos 1 -2 18 4
~<cou 2 -3 3 -3 4 -2 5 -4 8 -2 9 -2 10 4 12 -5 14 12 16 -5 18 12
~<cov 1 -2 2 10 9 -3 14 6 16 -2 18 -3
~<cra 0 -2 1 2 2 -3 6 3 9 2 10 -3 14 8 15 8 16 -3 18 -7
~<cre 6 10 10 -2
~<cri 14 -3 17 12
~<cro 9 -4 10 15 14 -2 18 -5
~<cru 14 6 18 -3
~<cup 5 -4 12 3 14 -2 17 -3 18 7
~<cur 1 12 4 2 8 2 9 -2 14 6 18 -11
~<cut 1 -3 4 2 9 -2 10 5 14 4 16 7 18 -6
~<cyc 4 10 6 -4 14 2 18 -2
~<da> 9 -3 10 -2 12 -2 13 -6 14 3 15 -2 16 16 17 -2
~<dac 1 13 6 5 14 -3 16 -2 18 -5
~<dam 1 4 3 -2 6 3 7 -3 8 -2 9 -2 16 -4 17 -3 18 11
~<dan 1 3 4 -2 5 -3 6 6 9 -3 11 -2 12 2 16 -5 17 -2 18 12
~<dar 2 -5 6 2 10 10 14 -2 16 -2 18 2
~<das 2 -2 3 -2 6 2 10 -2 12 -2 14 -2 16 2 18 5
~<dau 2 -3 3 -2 5 2 10 -2 11 -2 14 -5 16 6 18 8
~<day 1 -8 2 -2 7 2 10 9 11 -2 14 -2 15 -2 16 -2 17 3 18 7
~<dea 4 -2 6 14 14 -7 15 2 16 3 18 -4
~<dec 6 3 7 -3 9 -3 14 5
~<dee 14 5
~<def 8 -2 9 -2 10 16 12 -2 14 -7 15 4 16 2
~<dem 0 -2 1 2 2 -2 3 -2 5 6 7 -2 9 3 10 -2 14 -2 16 4 17 -3 18 2
~<den 0 -2 9 -3 14 -2 15 -2 16 3 18 9
~<der 2 4 7 -2 9 2 14 6 15 -2 16 3 18 -7
~<des 7 -4 9 7 11 2 14 -2 16 -2 18 2
~<det 15 8 18 -4
~<dic 6 2 8 7 9 10 14 -8 15 -2 16 -3 18 -3
~<die 0 -2 3 -2 4 -3 6 2 7 2 9 -3 10 2 14 3 16 -3 18 2
~<dim 10 12 12 3 14 -4 18 -4
~<dir 1 2 5 2 9 -2 13 3 14 4 16 -6 18 4
~<dis 2 -4 4 -2 10 -3 12 4 13 12 14 -5 15 14 18 -8
~<do> 0 -5 1 -2 7 -7 10 4 14 5 16 2 18 13
~<doe 0 -2 1 2 2 -3 4 4 5 -3 7 -2 9 2 10 11 11 -2 12 5 13 7 14 -7 18 -5
~<dog 5 3 7 6 9 -2 14 -4 16 4 17 9 18 -7
~<don 1 5 5 4 6 -2 8 -4 12 -2 14 -3 16 -2 17 3 18 7
~<doo 5 4 9 -3 10 -3 11 -2 14 14 16 -5 17 3 18 -7
~<dor 5 -2 6 -2 7 -2 16 5 18 7
~<dow 2 5 5 -3 7 3 10 -5 12 5 16 -3 17 -2
~<dra 7 -3 13 3 14 8 16 3 18 -3
~<dre 1 2 2 -3 5 3 11 7 14 -2 16 -2 17 2
~<dri 0 -3 3 -6 5 -3 6 -2 7 -2 9 11 10 -3 11 8 14 3 16 -3
~<dro 6 5 7 -2 9 3 11 2 14 -5 16 -3 18 3
~<dru 3 2 7 9 9 -13 10 3 14 -2 16 -2 17 3
~<dry 2 -4 13 9 18 -2
~<dum 7 4 9 -2 14 -3 16 3
~<dun 13 4 14 -2
~<dur 4 -3 6 3 7 -2 9 -3 10 2 13 -2 14 2 16 -3 18 9
~<dus 7 2 11 4 16 -3
~<eck 6 6 7 3 9 2 14 -4 16 -3
~<edg 14 15 18 -6
~<egg 0 3 16 4 18 -2
~<eig 9 -2 14 -2 18 7
~<ein 0 2 2 3 5 -2 6 -2 7 -3 10 -4 11 -2 13 -3 14 4 16 3 17 -2 18 5
~<eis 6 3 11 21 14 -4 18 -10
~<ele 12 9 14 -2 16 2
~<emp 5 -4 9 5 10 20 12 2 14 -4 16 -2 18 -12
~<end 12 4 18 -2
~<eno 7 2
~<ent 4 -2 6 10 8 -5 9 -3 10 -2 14 6 15 2 16 3 17 -2 18 4
~<er> 0 -3 1 -2 3 13 4 4 6 -3 13 2 16 -3 17 -5 18 3
~<erd 0 10 12 3 18 -6
~<erl 0 -2 1 -4 9 5 16 2 18 4
~<err 5 2 11 2 12 -2 14 -2 18 5
~<es> 0 5 1 5 2 11 3 -2 6 2 7 8 8 -2 9 -3 11 -3 12 -2 13 -2 14 -10 15 -3 16 -4 17 -2 18 4
~<ess 4 2 12 2 18 2
~<etw 1 4 7 5 15 6 18 -2
~<eve 1 7 2 -2 3 -3 4 -3 5 2 9 2 10 -2 11 -2 12 -2 13 -3 14 -3 15 -3 17 14 18 -2
~<evi 3 -7 6 -3 9 3 12 2 16 2 18 3
~<ex> 3 9 18 -6
~<exa 18 8
~<exc 5 5
~<exp 1 7 14 -2
~<fah 6 -2 7 14 8 -4 9 -3 10 -2 12 8 14 2 15 4 17 -2 18 -12
~<fal 6 -4 12 -3 14 7 15 -2 16 7 17 -2
~<fam 1 -2 6 2 12 2 14 -8 16 -3 18 12
~<fan 10 21 13 -16
~<far 6 -3 12 3 13 -6 16 13
~<fas 5 -4 6 3 14 -6 16 2 18 10
~<fat 4 5 5 2 14 3 16 -2 18 -2
~<fee 0 2 1 -2 3 -2 18 2
~<feh 6 -2 10 -3 13 4 14 12 15 3 16 2 18 -8
~<fei 3 2 6 -2 7 2 9 -3 12 -3 14 5 16 -2 18 2
~<fel 4 3 6 -2 9 4 10 3 13 5 14 -2 18 -5
~<fen 1 2 6 -2 14 11 16 8 18 -9
~<fer 5 4 7 -2 9 -3 10 8 14 -2
~<fes 6 2 7 2 14 -4 16 -3 18 6
~<feu 0 8 15 9 16 -3 18 -4
~<few 7 -2 9 3 11 3
~<fig 1 -2 3 7 7 -3 9 -2 10 -2 16 -3 17 7
~<fil 0 -3 1 -8 4 2 7 6 8 2 9 -7 17 10 18 3
~<fin 1 2 9 -2 10 -2 11 2 16 -3 18 9
~<fir 1 -2 2 -2 5 -3 7 -2 9 -3 10 -2 13 -2 14 2 15 7 16 -4 18 11
~<fit 4 -2 9 3
~<fiv 18 4
~<fix 5 4 9 -2 14 -2 18 6
~<fla 0 -6 3 9 5 -2 7 -5 8 -2 9 -2 11 10 13 3 14 -9 16 4 17 -3
~<fle 14 3
~<fli 6 2 7 -3 9 4 10 5 12 3 14 7 18 -8
~<flo 1 -3 3 -2 4 2 5 7 7 3 11 -2 12 3 15 2 16 4 17 2 18 -10
~<flu 2 11 7 -3 9 5 15 3 17 -2 18 -7
~<foo 1 -3 5 3 6 10 10 -2 13 2 14 -4 16 -3 18 2
~<for 1 -2 2 -2 6 2 7 -8 8 -2 9 3 10 3 12 3 14 -3 16 -2 17 -3 18 12
~<fot 7 2 9 -2 18 10
~<fou 1 -2 2 -3 6 4 7 13 9 8 11 -2 14 -7 15 -3 18 -6
~<fra 3 7 11 2 12 2 14 -3 17 -3 18 -5
~<fre 1 5 7 -2 9 -2 10 -2 11 -4 13 4 14 -2 15 -2 17 -2 18 13
~<fri 5 4 7 -2 9 -3 10 6 11 -2 13 6 16 -2
~<fro 3 -3 7 10 8 -4 9 -6 11 -2 12 -2 14 6 15 -3 16 3 17 5 18 -4
~<fru 15 2 18 6
~<ful 1 12 3 -8 6 -4 7 -3 9 4 10 -2 11 -2 14 14 15 -2 16 -3 17 10 18 -10
~<fun 0 8 2 3 9 -2 10 21 12 -2 13 3 14 -2 15 -3 16 -3 18 -18
~<fur 5 -2 9 4 14 -6 16 6 18 10
~<fus 6 2 9 2 10 5 13 -3 14 14 16 -8 18 -4
~<gab 11 2 18 2
~<gan 7 -4 9 8 10 -2 14 -3 16 -2 18 3
~<gar 0 -2 1 -3 2 -2 5 -3 6 2 7 -8 9 6 10 4 11 -2 12 -2 15 -2 16 8 18 2
~<gas 0 6 1 -3 6 -2 11 2 13 2 15 -2 18 2
~<gat 4 -2 10 4 14 -3 16 8 18 -2
~<geb 1 2 4 3 9 12 10 -5 11 -2 14 -3 15 6 16 -6 18 -8
~<gee 3 -2 6 3 8 -2 14 3 18 3
~<gef 6 -10 7 -2 9 -2 12 2 13 2 14 -3 15 5 16 -4 18 15
~<geg 10 -2 13 2 14 -5 15 4 18 8
~<geh 0 -2 4 -2 7 -4 12 3 13 2 14 9 16 -2
~<gek 6 10 14 -4 18 -3
~<gel 0 3 6 6 7 -4 14 9 15 -2 16 2 18 -6
~<gem 2 2 4 3 5 -3 18 2
~<gen 4 3 5 8 12 -4 14 -5 18 6
~<gep 1 -4 7 6 14 -7 15 3 18 5
~<ger 0 -3 9 -3 10 -2 14 -5 16 6 17 12
~<ges 1 -2 2 -2 3 5 4 2 5 -2 6 4 7 -2 8 -3 9 -4 11 -2 14 12 15 -2 16 5 18 -7
~<get 1 2 4 2 5 2 8 3 9 -2 10 -2 11 5 13 2 14 -5 15 -3 16 -3 17 -3 18 3
~<gew 7 -2 9 2 10 -4 14 3 16 11 18 -5
~<gib 0 -5 7 -8 9 -3 13 4 14 -2 15 -2 16 2 18 17
~<gin 18 3
~<giv 2 6 11 -5 18 8
~<gla 4 2 6 -4 7 2 8 2 14 -10 16 9 18 3
~<gle 3 2 7 2 14 -4 18 6
~<glo 1 4 2 -4 5 -3 12 -7 15 2 16 -3 18 12
~<glu 3 -10 9 -2 10 12 11 4 14 -3 17 2 18 4
~<go> 0 -4 2 -4 5 -2 6 5 10 -2 12 6 18 3
~<goe 17 11 18 -4
~<goi 3 2 9 -2 10 -9 11 16 14 -2 15 -2 18 2
~<gon 1 10 2 2 8 5 10 -2 15 -3 16 -5 18 -2
~<goo 1 3 3 -3 4 2 10 -2 14 -5 18 5
~<got 0 3 2 17 9 -2 10 -3 13 -9 14 -2 15 2 16 -2
~<gov 8 2 14 -2
~<gra 1 -2 4 -2 6 -2 7 -5 9 15 10 -4 11 2 14 -7 16 23 18 -12
~<gre 1 23 2 -3 3 7 10 -2 14 -4 16 -3 17 -4 18 -10
~<gri 5 -4 12 8 14 -2 16 7 17 -3 18 -2
~<gro 5 4 6 16 7 -2 12 -4 15 -2 16 -6 17 3 18 -5
~<gru 1 5 7 -2 9 6 14 -3
~<gue 1 -12 14 -4 15 2 16 2 17 6 18 13
~<gul 9 11 14 -5
~<gun 3 -3 10 6 17 16 18 -8
~<gus 7 6 9 -5
~<gut 0 5 1 2 6 4 9 -3 14 16 15 -2 16 -4 17 -2 18 -11
~<hab 3 5 5 -2 7 7 10 -3 11 -2 15 17 16 -4 17 -3 18 -8
~<had 3 -5 4 -4 6 3 7 -2 9 3 10 -2 11 -2 17 -4 18 14
~<hal 0 -3 1 7 4 -3 6 -2 7 3 9 -4 10 2 14 6 17 -2 18 -7
~<han 1 3 3 -3 4 -2 5 7 6 2 7 -2 9 -3 10 -2 14 -9 16 8 17 -2 18 5
~<hap 2 2 5 -5 14 -2 18 14
~<har 1 4 3 -2 7 -13 8 5 9 -2 10 2 14 7 15 -2 16 -3 18 5
~<has 2 -3 3 6 5 7 6 9 9 3 10 -2 11 -3 13 -3 14 2 15 -3 16 -2 17 -5 18 -8
~<hat 1 -3 2 8 3 2 5 -2 6 -3 9 -4 10 8 13 -4 15 -2 16 2 17 -3 18 2
~<hau 1 -2 4 6 6 -2 8 11 9 4 10 -2 14 2 16 -5 17 -2 18 -4
~<hav 1 7 6 -3 7 -5 8 -2 10 -2 14 4 15 -2 16 -2 18 10
~<haz 14 13 16 -3 18 -3
~<he> 1 2 3 3 4 9 5 -2 10 -2 13 -2 16 -3 17 -2
~<hea 4 -4 5 4 7 -5 9 9 10 -4 11 15 12 -4 18 -7
~<hec 16 8 18 -3
~<hed 1 3 6 -2 14 -2 16 5
~<hei 2 2 10 -3 11 13 14 -2 16 -2 18 -6
~<hel 1 -3 4 3 5 -3 16 -2 18 5
~<her 0 4 2 6 4 4 5 4 7 6 8 2 9 -4 10 -4 12 -2 13 -6 14 -6 15 -4 16 3 17 -3 18 3
~<heu 1 2 6 5 14 -2 18 3
~<hi> 7 7 18 -3
~<hid 6 -2 14 -4 16 12 18 -3
~<hie 3 2 8 4 9 -3 18 6
~<hig 0 -2 6 13 7 -2 9 -3 14 -13 16 -3 18 15
~<hil 1 2 5 3 10 -3 18 2
~<him 5 9 10 5 12 -5 14 -2 18 -4
~<hin 0 -3 1 2 6 -3 9 -2 10 -2 14 2 15 3 16 10 18 -3
~<his 0 9 4 9 7 5 10 -2 13 -4 14 -2 18 -8
~<hit 0 13 3 5 4 2 5 -2 6 -3 7 -2 9 -2 14 -3 15 -2 17 -2 18 -2
~<hob 0 3 10 -2 13 3
~<hoc 6 -3 7 13 9 -10 10 -4 16 9 18 -3
~<hof 1 4 3 2 5 -2 6 2 7 -3 11 -2 12 -3 14 8 15 2 16 -3 17 9 18 -10
~<hol 0 -3 6 8 7 -3 8 3 14 9 15 -3 18 -3
~<hom 1 2 5 2 6 -3 16 -2 18 5
~<hop 6 2 8 4 14 -3 18 3
~<hor 7 4 9 -9 17 10
~<hos 6 -2 7 3 9 5 18 2
~<hot 1 9 3 -2 7 -3 9 5 10 -2 11 9 13 2 14 -5 16 -3 18 -3
~<hou 3 -2 5 6 9 -2 12 -4 14 -2 16 -3 18 6
~<how 0 -2 1 4 6 -2 8 -3 10 -2 14 -6 15 -2 17 8 18 9
~<hug 4 -2 7 -2 10 2 14 4 17 3 18 -2
~<hun 10 -2 12 -3 14 -2 16 17 17 3 18 -5
~<hur 4 -5 5 3 9 3 12 -2 15 2 16 2
~<hus 0 3 3 -9 10 8 17 2 18 4
~<hut 0 4 4 2 15 3 18 4
~<ich 2 2 3 5 6 -2 7 3 9 -4 10 -5 11 -2 12 -2 13 -2 14 -3 15 2 16 -7 18 14
~<if> 12 2
~<ihr 18 6
~<im> 0 2 1 2 2 6 5 -4 6 -2 8 -2 9 -2 10 4 14 -2 16 6 18 -7
~<imm 2 -2 5 -2 7 2 9 -4 10 14 11 -2 13 -2 14 -8 15 -2 16 -4 18 12
~<in> 0 2 1 -2 5 2 6 -3 7 6 9 -2 10 2 11 -2 12 -4 13 -2 14 2 16 4 17 2 18 -5
~<inf 5 5 6 -3 12 -3 14 3 18 3
~<inj 4 7 6 -2 9 -3 11 2 14 -2 16 -3 18 5
~<ins 1 -3 2 -3 5 -3 7 3 8 10 10 5 11 -2 12 4 14 -2 16 -5 17 -3
~<int 1 -2 2 -3 3 12 7 5 8 5 9 -7 10 3 14 2 15 2 18 -9
~<is> 0 2 4 3 6 3 7 4 8 -2 9 -2 14 7 16 -4 18 -10
~<ist 2 -3 6 -3 8 -3 9 3 10 4 14 10 15 2 17 -2 18 -4
~<it> 0 2 2 -2 4 -3 5 -3 6 7 10 -3 11 -2 14 -5 15 -2 16 2 17 -2 18 15
~<its 1 7 5 -3 6 8 7 7 9 -4 10 -3 11 3 14 -3 16 -3 17 -2 18 -8
~<ja> 14 -4 18 7
~<jah 1 -2 2 -2 4 -6 7 -4 9 -2 14 4 18 10
~<jam 14 -2 15 3
~<jed 7 -2 8 16 14 2 15 -2 16 -2 18 -5
~<jem 3 5 5 -3 7 -2 11 -2 13 -4 14 -2 16 3 18 5
~<jet 2 2 6 -3 14 10 16 -2 18 -2
~<joi 0 3 9 4 18 -4
~<jun 2 12 7 -2 9 -4 10 -6 18 5
~<jus 1 2 6 10 8 9 10 -2 14 -7 15 -5 16 -2
~<kab 2 6 10 -4 16 5
~<kal 7 -3 8 -3 9 8
~<kam 3 -2 6 2 9 2 15 7 17 -4 18 -2
~<kan 1 -2 5 -2 6 2 7 10 8 4 9 2 10 -4 12 -2 14 9 15 -2 16 -9 17 2 18 -5
~<kap 2 -6 8 -4 9 4 10 3 14 2 15 -2 16 6 17 2 18 4
~<kar 1 6 2 -3 10 -7 16 6
~<kat 4 2 14 -2 18 2
~<kau 12 2 18 2
~<kee 1 -3 5 -6 10 -7 11 7 12 3 15 9 17 -2 18 3
~<kei 0 -4 1 -3 6 -2 7 -2 9 7 10 14 11 9 13 6 14 -4 15 -2 16 -2 17 2 18 -13
~<kel 0 3 1 -2 3 -3 5 -3 6 -2 7 12 9 -3 10 7 11 -2 12 3 13 -2 17 -3 18 -2
~<ken 14 -2 15 4 18 3
~<key 8 8 14 -5 18 5
~<kic 3 3
~<kid 1 2 7 -6 17 9
~<kil 1 -3 4 3 8 2 14 -2 16 3 17 2 18 -3
~<kin 1 -2 4 2 5 -3 6 -3 9 -2 10 -2 14 7 16 -4 17 3 18 8
~<kit 3 -5 6 2 7 2 8 2 10 4 11 -2 13 -2 15 -2 16 -3 17 -2 18 10
~<kla 1 5 5 -4 7 3 9 -2 10 -3 12 3 14 5 16 -2 18 -2
~<kle 5 -5 13 4 14 16 16 -2 18 -6
~<kli 0 -3 1 -2 2 2 5 15 13 6 14 -8 15 7 16 -2 18 -7
~<klo 9 26 14 -6 17 -2 18 -8
~<kna 14 5 17 4 18 -5
~<kni 1 7 2 14 3 -5 14 -4 15 4 16 -2 17 -4 18 -3
~<kno 0 5 1 2 4 2 6 -3 8 -4 9 3 11 2 14 -6 15 -3 17 -3 18 7
~<kom 2 2 3 -2 5 6 7 8 8 7 10 -3 11 -2 12 3 13 -2 14 -9 16 2 17 -2 18 -4
~<kon 1 2 6 6 16 -3 17 -6 18 10
~<kra 7 -3 13 2 16 -2 17 -2 18 7
~<kri 2 2 3 -2 7 4 13 -2 17 -4
~<kuc 1 3 7 2 14 -2 18 3
~<kuh 13 6 14 -2 16 10 18 -5
~<kum 0 9 9 2 16 -2 18 -3
~<kun 5 -5 14 5 15 2 16 -3 18 4
~<kur 0 -2 2 3 4 2 6 -2 7 4 10 4 13 -2 14 -5 15 -2 16 -2 18 4
~<lac 18 4
~<lag 6 2 10 -2 12 6 14 -2 16 -2 18 5
~<lam 2 9 10 15 12 -5 14 -2 18 -5
~<lan 0 2 3 -2 6 -3 9 2 11 -2 12 2 14 -4 18 4
~<lar 2 6 6 -2 7 -2 9 3 16 7 18 -4
~<las 0 2 2 -5 5 -2 7 -4 9 -4 11 4 12 6 17 -2 18 6
~<lat 5 -3 8 4 9 -6 12 2 14 -5 15 -2 17 5 18 9
~<lau 3 -2 5 -2 6 -2 9 5 10 -2 13 5 14 -5 16 4 17 4 18 -5
~<law 6 -5 7 -4 9 15 16 -5
~<lea 2 3 9 12 10 -3 14 3 15 -2 18 -13
~<leb 3 -2 9 2 12 2 14 -5 17 -4 18 9
~<lee 1 3 12 3 18 -2
~<lef 1 -8 3 -3 4 -2 5 -2 6 -4 10 9 12 -3 14 -6 16 11 17 -4 18 14
~<lei 0 2 6 -3 9 4 10 6 11 -2 12 -3 14 9 15 -2 16 -3 17 -2 18 -3
~<let 1 -3 4 -7 9 -2 10 3 14 3 15 3 16 -2 18 5
~<leu 1 2 6 2 10 2 14 -3 18 3
~<lev 7 8 9 3 14 7 15 -2 17 -2 18 -7
~<lic 14 -2 16 9 18 -3
~<lie 3 -2 6 3 7 -2 8 -2 9 -3 10 -4 12 2 13 -4 15 -2 16 27 17 -2 18 -7
~<lif 5 5 6 -2 7 -2 10 -5 12 21 15 -2 16 2 17 -3 18 -6
~<lig 1 -5 2 6 7 -2 10 -3 11 13 12 5 13 4 14 4 16 -5 18 -8
~<lik 0 2 9 -4 13 -2 15 -2 18 9
~<lin 0 2 2 2 6 2 7 -2 14 6 18 -2
~<lit 6 -3 9 -3 11 2 12 2 14 2
~<liv 11 2 12 4 17 -2 18 2
~<lob 6 -5 14 5
~<loc 5 5 6 -2 7 -4 9 -2 10 -2 11 -2 14 7 15 14 16 -2 18 -10
~<lol 1 -3 4 3 8 3 14 -2 16 3 18 -2
~<lon 1 2 2 -3 6 -2 7 -2 10 4 18 5
~<loo 2 -4 6 -3 9 2 10 4 14 2 18 5
~<los 6 3 9 -3 14 20 15 4 16 -6 18 -10
~<lot 14 -5 16 2 18 5
~<lou 8 -5 13 7 14 -2 17 14 18 -7
~<lov 9 3 14 -2 18 6
~<low 3 -3 9 3 14 -2 16 6 18 -2
~<luf 1 2
~<lum 6 4 16 -3
~<lyi 3 -2 4 9 6 -2 14 -7 16 11 18 -4
~<mac 1 2 2 2 3 4 9 -3 10 -2 12 -2 13 14 14 -2 16 -4 17 -3 18 -2
~<mai 0 4 7 19 8 3 9 3 11 -2 14 -7 16 -3 18 -9
~<mak 0 3 5 -4 7 -2 9 -2 10 -2 12 5 13 -2 14 -5 15 12 16 2 17 -4 18 3
~<mal 11 2 18 -2
~<man 1 3 3 -2 4 2 6 -2 7 11 9 -3 10 8 11 -2 12 -3 14 -4 15 -2
~<mar 3 2 6 -2 9 -4 10 -2 12 2 14 3 18 8
~<mat 3 -2 6 -2 7 -2 8 -4 9 2 14 20 15 -2 16 -2 17 -2 18 2
~<may 1 -11 4 -3 14 9 18 7
~<me> 1 -2 2 3 3 -5 5 3 6 3 15 -2 16 3
~<mee 9 -2 11 2 18 6
~<meh 6 8 7 15 10 -2 14 -6 16 -2 18 -3
~<mei 2 -2 3 2 4 -4 6 -3 8 3 12 3 16 -2 17 2 18 5
~<men 3 30 4 -2 6 -2 10 -2 14 -2 16 -3 17 -3 18 -7
~<mes 3 8 7 3 9 -3 10 -2 14 -2 15 8 17 -2 18 -8
~<met 0 7 2 -2 7 -4 9 6 10 2 12 -7 16 -2 18 9
~<mic 3 3 5 2 9 -3 10 -6 11 -2 12 -3 13 6 14 -3 15 12 16 -2 17 8 18 -9
~<mie 0 13 13 -6 16 -2
~<min 5 5 7 -5 9 -5 10 2 12 -2 18 5
~<mir 0 4 2 10 4 2 5 -3 6 -5 9 -5 11 -2 12 2 13 -8 14 2 16 -5 17 -2 18 16
~<mis 3 2 6 7 8 -3 9 14 10 -4 11 -2 14 10 15 -4 16 -5 17 -2 18 -6
~<mit 0 -5 1 3 3 2 8 4 10 -3 11 -6 14 -7 16 -2 17 4 18 15
~<mob 0 3 9 -2 10 -2 14 -4 15 -3 16 -2 17 15 18 2
~<mon 1 -3 3 -2 5 -3 6 -3 12 8 14 -6 15 -5 16 2 17 -4 18 15
~<mor 5 -3 6 -2 7 -3 9 5 11 2 14 3 15 -3 16 -7 18 8
~<mos 14 25 18 -14
~<mot 5 3 9 2 11 4 12 2 14 -3 16 -2
~<mov 5 3 12 -2 16 -2 18 8
~<muc 1 4 6 3 8 -3 9 2
~<muh 18 6
~<mul 1 5 7 -2 9 -4 14 -2 16 9 18 -2
~<mus 0 -2 5 -2 6 3 9 6 10 -2 12 4 13 2 14 15 15 -2 16 -3 17 9 18 -23
~<mut 11 2 12 7 16 -3 18 -2
~<my> 0 3 1 -2 3 -5 4 4 5 2 9 -3 10 -2 12 -2 14 -4 15 3 16 -4 18 14
~<nac 0 3 3 -3 4 -4 6 2 7 -3 9 3 10 -2 14 -3 16 -3 17 14 18 -2
~<nas 7 -2 9 2 14 4
~<nea 1 -3 4 -2 6 -3 8 2 14 3 16 3 18 6
~<neb 0 2 2 -2 5 -4 7 -2 8 -2 11 2 17 7
~<nee 2 -3 7 -3 8 4 9 11 10 3 12 -2 13 -3 14 5 17 -3 18 -8
~<nei 1 -7 3 -3 5 -2 7 3 10 -2 12 3 14 -6 15 -10 16 3 17 12 18 11
~<net 2 2 4 3 5 -2 14 2 18 2
~<neu 6 -2 7 -2 9 -2 10 -2 12 -2 14 -5 15 3 16 -4 18 19
~<nev 7 -2 9 -2 10 -2 14 2 15 2 18 6
~<new 2 -5 3 -6 6 -3 7 -3 9 2 10 2 12 -6 14 8 15 5 16 2 17 -2 18 12
~<nex 1 6 14 -5 15 -2 18 4
~<nic 2 -2 5 2 9 2 11 5 12 2 13 5 14 -4 15 -2 17 -2
~<nie 6 -4 12 2 14 3 18 7
~<nig 1 -5 2 -5 5 -2 7 -3 9 6 10 15 11 -2 14 -6 15 -3 16 -4 17 24 18 -14
~<nin 14 -3 16 2
~<no> 1 -2 5 2 6 -2 7 -4 8 4 9 13 11 12 14 -4 15 2 16 -5 17 -3 18 -8
~<nob 5 2 16 3
~<noc 2 -3 6 4 7 -2 9 -3 10 6 11 -2 14 -5 15 -2 18 10
~<noi 5 -4 12 8 17 3 18 -4
~<not 2 -3 4 9 5 -3 10 11 13 -4 14 -5 15 -2 17 -2 18 -2
~<now 2 -3 3 8 7 -5 9 7 10 5 14 -5
~<num 9 -2 10 2 14 3 16 -5 18 9
~<nur 0 -3 6 7 7 -2 10 -2 11 2 13 6 14 7 16 -3 17 2 18 -9
~<obe 1 3 6 2 14 2 18 -2
~<odd 6 -3 9 16 11 -2 14 -2 18 -4
~<of> 1 7 3 -4 5 -3 6 -3 7 -6 9 3 10 -5 14 5 16 3 17 -2 18 3
~<off 0 5 1 -2 2 10 9 -2 13 -4 15 -3 16 -7 17 2 18 5
~<oft 9 4 16 -2
~<ohn 8 14 9 -2 13 3 14 -4 15 9 16 -2 18 -11
~<oil 0 -12 7 -2 11 14 14 -7 16 20 18 -7
~<oka 6 3 14 3
~<ol> 17 -7 18 10
~<old 1 2 4 2 5 5 7 2 14 -5 16 3 18 -3
~<oma 2 -2 4 -2 5 17 14 -7 18 -3
~<on> 5 2 7 -2 11 -2 14 -2 16 4 18 4
~<one 2 -5 3 13 6 10 7 -4 9 3 10 2 13 2 14 -5 16 -3 17 -3 18 -3
~<onl 2 -3 5 -3 6 6 7 -7 9 2 11 10 12 3 14 -5
~<ont 6 -2 10 2 14 -2 17 3 18 2
~<onw 5 3 18 2
~<ope 5 -3 6 2 8 9 12 2 14 3 15 -5 16 -3 17 -2 18 2
~<opp 5 3 11 3 14 -2 18 4
~<or> 0 -11 3 -9 5 -2 8 4 10 4 11 12 18 2
~<ora 1 14 2 -3 16 -3 18 -3
~<org 18 2
~<oth 14 4 18 3
~<our 3 3 5 -4 6 -5 7 3 8 -3 9 3 11 6 12 -3 15 6 16 2 17 -5
~<out 0 3 1 3 5 2 6 7 7 2 9 -4 10 -2 11 5 12 4 14 -10 15 11 16 -5 17 -3 18 -11
~<ove 2 5 3 -3 5 -3 6 13 8 -2 9 -5 11 -2 12 2 14 -2 16 3 18 -7
~<paa 7 3 16 -2
~<pai 3 -3 7 5 16 -4 18 6
~<pak 3 -2 4 -2 6 3 18 6
~<pan 1 16 6 9 14 -9 16 -2 18 -6
~<pap 6 5 7 2 9 -4 16 4
~<par 1 -5 2 -3 3 -2 4 -2 5 -3 6 -3 8 -2 9 -2 10 6 11 -2 12 -2 13 -3 14 3 15 12 16 13 17 -8
~<pas 7 -3 9 2 14 -2 18 5
~<pat 4 -3 6 -2 7 -3 9 5 14 5 16 5 18 -3
~<pav 7 -2 9 2 14 7 16 2 18 -4
~<pay 7 -5 14 -2 16 2 18 11
~<peo 1 -2 4 -2 5 -2 10 -2 12 3 14 2 16 2 17 2
~<per 4 3 12 -2 14 -2 16 6 18 -2
~<pfu 7 -3 9 4
~<pho 3 -2 7 2 9 -3 10 4 11 4 14 -4 15 -3 16 -3 18 9
~<pie 0 2 6 -2 13 4 14 -3 16 7 18 -2
~<pig 16 8 18 -3
~<pil 6 -5 10 -12 11 19 14 -2 16 9 18 -5
~<pip 0 8 2 -2 7 3 9 8 10 -2 17 -2 18 -7
~<pit 10 19 14 -2 15 -2 17 -2 18 -7
~<pla 6 -7 7 -4 9 5 10 -4 14 9 16 2 18 4
~<ple 2 -4 4 -3 6 -2 7 -3 8 -3 9 2 10 3 12 -2 16 2 17 2 18 11
~<plo 18 4
~<plu 5 -2 7 -2 8 -2 9 2 10 4 13 -3 16 4 18 5
~<pol 2 -4 6 6 7 2 9 -3 10 2 14 4 16 -3 18 4
~<pop 2 -15 6 6 10 17 14 -2
~<pos 18 2
~<pot 1 -4 4 -2 6 -3 13 2 14 18 16 -2 18 -2
~<pou 7 -15 10 3 17 3 18 11
~<pow 2 5 10 7 14 -2 18 -4
~<pra 6 10 9 -2 12 3 14 -9 15 3 16 -3 18 6
~<pre 2 -2 3 -2 5 4 7 5 9 5 12 -5 14 -3 18 -2
~<pri 6 2 13 2 14 2 16 -4 18 3
~<pro 2 12 5 -4 6 4 8 -4 10 -3 12 5 13 -9 14 2 18 3
~<pru 6 7 10 -4 14 10 16 -6 18 -4
~<pub 18 4
~<pud 0 -2 7 -2 14 -3 16 14 18 -4
~<pus 8 12 15 -5 18 -3
~<put 4 -3 6 3 7 -2 10 4 12 6 14 7 15 -2 16 -3 18 -4
~<qua 1 3 5 5 12 -5 16 -2
~<qui 12 2 16 14 18 -5
~<rab 0 4 4 2 15 3 18 4
~<rad 6 3 11 14 14 -4 16 -3 18 -5
~<rag 2 -4 14 10 16 7 18 -6
~<rai 2 3 4 -3 6 12 10 -2 11 -2 14 9 16 -2 18 -7
~<ran 0 4 10 2
~<ras 18 5
~<rat 7 -2 9 3 14 -2 16 8 18 -3
~<rau 1 6 9 -2 14 -2 15 8 18 -2
~<rea 5 9 6 -2 8 2 9 -3 10 5 12 3 14 -2 16 -4 17 -2 18 -5
~<reb 4 2
~<rec 9 2 10 -2 14 -2 16 -4 18 8
~<ref 3 -7 6 2 7 -2 14 2 17 -4 18 11
~<reg 6 6 7 -4 9 10 12 -2 15 -3 16 -3
~<rei 6 10 12 -3 14 -6 15 2 16 4 18 -2
~<rem 2 2 6 -2 18 5
~<ren 3 -4 4 10 6 2 10 9 12 2 14 -4 16 -4 18 -5
~<rep 2 -2 8 -2 9 8 11 -2 14 12 15 -2 18 -3
~<res 4 12 5 -4 6 -2 9 -2 10 6 12 3 13 -8 14 -3 16 3 17 -2 18 3
~<ric 5 2 7 -7 9 6 14 3 16 -5 18 5
~<rie 0 6 7 -3 9 2 13 4 16 2 18 -5
~<rig 3 8 6 5 8 -3 9 -2 14 -4 16 -5 18 5
~<rin 9 2 10 -3 13 3 15 -9 18 13
~<ris 6 -3 7 8 9 -8 14 11 18 -3
~<roa 0 3 4 5 6 4 7 2 9 -3 10 -2 14 8 18 -11
~<roh 7 -5 9 4 17 7 18 2
~<rol 9 -2 14 6 18 4
~<roo 0 3 1 3 3 -4 5 -3 6 -4 7 -3 8 -2 10 2 11 -3 12 -2 13 -2 14 13 15 -3 16 2 18 6
~<rot 2 -4 10 -2 14 -2 15 6 16 6 18 -2
~<rou 6 -2 14 13 16 -3 18 -3
~<rub 1 2 6 -4 13 -2 16 11 18 -2
~<ruc 2 -2 6 -2 11 -2 12 2 14 -2 15 2 16 2 18 5
~<ruf 1 4 3 -2 5 4 18 -2
~<run 0 2 9 3 10 -2 12 2 14 -2 16 -3 17 6 18 -2
~<rus 14 8 18 -3
~<saf 15 -2 18 4
~<sai 1 2 4 2 12 2 13 -2 16 -2 18 4
~<sam 0 -2 7 -2 9 4 13 4 18 3
~<sas 2 2 4 3 5 -2 14 2 18 2
~<sat 6 3 10 -3 14 -3 18 5
~<saw 4 -7 6 2 9 2 14 -3 16 2 18 7
~<say 6 2 7 8 11 -2 14 -2
~<sca 3 11 14 -3 18 -3
~<sch 3 -4 4 -2 7 -2 8 5 11 -2 14 10 17 5 18 -5
~<sco 11 -3 18 6
~<scr 4 6 5 4 6 8 12 7 14 -4 16 -3 18 -12
~<sec 3 -4 9 -3 13 2 14 -7 17 -2 18 13
~<see 1 5 2 8 3 -4 4 -2 5 -2 7 3 8 -3 9 -4 10 -6 11 4 14 4 15 -3 16 -4 17 -3 18 8
~<seh 3 -2 6 -6 8 -2 10 -4 12 5 13 3 14 -5 16 4 18 14
~<sei 9 3 11 -2 12 5 14 -7 15 -3 16 9 17 -2 18 3
~<sen 3 -2 5 2 10 7 12 -2 15 -4 17 2
~<sep 9 2 16 6
~<ser 8 -2 11 3 12 4 14 3
~<sev 7 3 9 -3 14 6 16 -2 18 -2
~<sew 9 15 14 -4 18 -4
~<sha 12 8 14 -3 16 -3 17 2
~<she 1 2 4 7 7 2 14 -3 15 14 16 -3 17 -7 18 -5
~<sho 0 -2 1 -2 3 -3 5 -2 7 3 9 8 10 -3 12 2 13 2 14 -3 15 -3 16 -5 17 10 18 2
~<shu 5 10 8 5 17 7 18 -11
~<sic 0 4 5 -2 6 7 7 -4 9 4 11 3 14 7 15 -3 16 -2 18 -13
~<sid 5 4 6 -4 7 -8 9 13 14 -3 16 9 18 -5
~<sie 0 6 1 6 4 5 10 -4 12 -2 14 -2 15 -2 16 -3 17 -2 18 -2
~<sig 4 -3 6 2 9 -3 10 10 11 -2 14 14 15 -2 16 6 17 -2 18 -12
~<sin 3 -5 5 -3 7 3 9 5 14 -2 16 -3 17 -2 18 9
~<sit 12 -2 18 6
~<six 5 -6 12 3 17 3 18 5
~<ski 5 -5 12 4 17 -3 18 7
~<sla 5 4 6 16 9 -2 10 -2 14 6 15 -2 16 -4 17 5 18 -14
~<sle 14 4 16 -2 17 -7 18 6
~<sli 4 5 7 -3 9 -4 11 2 14 5 16 4 18 -3
~<slo 10 2 13 3
~<sma 1 -4 2 -2 8 3 10 2 14 3 16 -2 18 5
~<sme 0 7 9 -2 10 -3 11 2 14 -2 16 8 18 -6
~<smo 1 -4 2 -2 6 -2 13 -2 14 -2 15 10 16 6 17 -2 18 3
~<so> 2 -2 5 -2 6 -2 8 -2 10 -2 11 3 12 -2 14 -4 15 -2 16 4 17 2 18 9
~<soc 1 -3 2 2 10 12 18 -3
~<sof 1 -2 2 2 14 -3 16 6
~<sol 1 -8 3 -2 4 3 6 3 7 4 10 2 11 -2 16 -3 17 -4 18 11
~<som 2 -2 5 -3 6 -5 8 -2 9 -3 10 -3 13 -2 14 3 15 6 16 9 17 4
~<son 0 -2 3 -3 6 -5 7 2 9 -2 10 -2 14 -2 17 12 18 5
~<soo 5 -2 12 3 14 -2 18 5
~<sor 9 2 11 -2 18 2
~<sou 3 -2 5 -2 12 6 14 -4 15 9 17 -2 18 -4
~<spa 2 6 4 -2 9 -3 15 -3 18 7
~<spe 5 -2 10 -2 12 2 14 -4 15 9 16 5
~<spi 0 6 5 -6 10 -2 14 2 15 -2 16 16 18 -9
~<spl 6 7 7 -11 9 12 14 -3 18 -2
~<spr 1 2 7 -3 9 11 12 -2 13 3 15 2 16 -4 18 -4
~<spu 7 5 13 3 18 -3
~<squ 14 11 18 -3
~<sta 1 4 3 3 4 -3 5 2 6 4 7 -2 8 -2 9 -2 11 -2 13 4 14 -6 15 -4 17 2
~<ste 1 5 6 3 7 4 9 -2 11 -2 14 -3 15 -3 18 2
~<sti 0 -2 1 10 6 -2 7 -3 10 -3 16 6 17 -2 18 -4
~<sto 1 6 2 -3 3 -3 4 -2 5 -2 9 2 10 12 12 2 13 4 14 -10 16 3 18 -6
~<str 3 5 5 -2 6 3 7 2 8 3 11 -2 14 -7 15 -2 16 7 17 -2 18 -3
~<stu 2 -2 4 4 5 6 6 5 10 -3 11 -2 14 -2 15 -2 16 -3 17 4
~<sud 11 2 18 2
~<sup 0 -3 7 -5 9 6 14 -2 17 2 18 4
~<sur 1 3 6 -4 14 3 18 -2
~<sus 6 2 7 2 9 -3 18 4
~<swe 0 9 4 10 18 -10
~<swi 0 2 2 3 10 -2
~<tab 2 6 4 3 14 2 16 -2 18 -2
~<tag 0 7 7 -3 8 2 10 3 14 -2 16 12 18 -12
~<tak 2 -3 4 2 6 -3 9 3 10 -4 11 -2 13 9 14 9 15 -3 16 -7 18 2
~<tan 0 -4 3 2 9 4 16 -2 18 4
~<tap 2 4 7 -7 9 17 11 -2 13 -2 14 2 18 -5
~<tas 5 -6 7 -3 9 15 10 4 12 -8 16 -2 18 3
~<tax 8 2
~<tea 7 -2 14 8
~<tel 4 -3 12 2 14 -2 18 6
~<ten 7 -16 10 3 17 3 18 11
~<ter 1 -10 3 -3 6 -5 9 3 12 -2 14 3 15 -2 17 -2 18 22
~<tes 15 7
~<tha 1 -3 2 -2 3 -2 5 -2 6 4 7 -3 10 -2 13 -2 14 -2 15 -3 18 17
~<the 13 -2 14 2 16 2 18 2
~<thi 3 -2 4 2 5 4 6 2 8 3 11 -2 12 -2 14 -4 15 -3 16 -4 18 7
~<tho 0 7 13 -3
~<thr 1 -2 2 2 4 4 5 -2 7 5 9 -3 14 -4 15 -2 16 3 17 -2 18 7
~<tie 6 -3 7 14 9 -2 16 3 18 -8
~<til 1 2 6 -9 7 2 14 16 16 -3
~<tim 0 -2 9 3 11 -2 14 -4 17 2 18 9
~<tis 18 2
~<to> 1 2 5 -2 7 2 8 -2 9 3 10 -3 14 -3 15 -2 17 -3 18 12
~<toc 6 -2 14 -3 16 2 18 7
~<tod 5 15 6 3 14 -4 16 -2 18 -9
~<toi 9 11 14 -2 18 -3
~<tol 9 2
~<tom 1 2 8 6 12 2 13 -3 15 -2 16 -3 18 2
~<too 2 2 4 -2 10 2 11 4 13 2 14 -4 16 -2 18 5
~<top 1 3 6 -5 15 12 16 -2 18 -3
~<tow 6 3 7 5 9 -3 14 -3
~<tra 5 3 9 -2 10 11 12 2 14 -4 15 -7 18 3
~<tre 1 3 7 3 10 -2 11 -2 14 2 15 -2 16 6 17 -2 18 2
~<tri 0 8 9 -2 10 5 13 -3 14 17 16 -2 18 -13
~<tro 9 3 13 5 16 -2 18 -2
~<tur 0 -2 2 3 7 5 8 2 9 -2 10 -5 14 -2 17 4 18 -3
~<tv> 2 -5 10 7 18 -2
~<twi 2 -2 5 -2 9 -3 11 2 12 2 14 5 16 2 17 2 18 -3
~<two 2 -3 3 22 5 5 6 -3 9 -3 11 -2 12 -2 14 -2 15 -2 18 -5
~<ube 6 12 9 6 11 -3 14 -3 16 -2 17 2 18 -5
~<uhr 5 -2 8 -2 12 3 16 -3 17 2 18 5
~<um> 0 2 2 -2 5 2 6 8 11 -2 12 -2 14 -4 15 2 18 2
~<umb 12 14 18 -12
~<umg 6 3 14 18 16 -3 18 -11
~<ums 3 -2 4 2 9 2 17 -4 18 2
~<umz 13 2 14 -2 18 2
~<und 2 6 5 -2 6 8 7 8 8 -2 9 -5 10 -2 11 -2 14 -2 15 -3 16 2 18 -6
~<une 6 -3 14 21 16 -3 18 -5
~<unl 0 2 15 20 18 -16
~<unr 4 -2 13 4 18 4
~<uns 1 2 3 4 5 2 6 2 7 6 9 5 10 -2 13 -3 14 -9 15 -2 16 5 18 -5
~<unt 1 3 2 -5 8 10 14 -4 15 -3 16 -2 17 5
~<up> 1 17 2 -3 4 3 5 -2 6 8 7 12 9 -6 10 -4 11 -2 12 5 13 4 14 -6 16 -8 17 -3 18 -12
~<ups 3 -3 7 2 14 -2 17 15 18 -6
~<urg 14 -2 18 5
~<us> 3 2 4 -2 5 -3 6 5 9 3 13 -2 14 -2 16 -3 17 9 18 -5
~<use 5 -3 10 8 12 -8 13 -3 18 9
~<val 0 2 9 8 11 2 14 -2 18 -4
~<vat 18 2
~<ver 0 -3 1 -2 2 5 4 -2 5 -3 7 -3 10 3 11 -2 12 -2 13 3 14 -3 15 4 16 3 17 -2 18 4
~<vie 1 2 3 -9 5 -3 7 -7 8 2 9 -5 10 -2 12 3 13 2 14 -5 16 -2 17 -3 18 25
~<vol 14 -2 16 5 17 16 18 -12
~<vom 1 -2 6 14 7 -5 9 -2 10 8 14 -2 16 -3
~<von 6 4 7 2 9 -3 12 -2 14 -8 16 5 17 3
~<vor 1 3 3 -2 4 5 6 4 7 -4 14 -3 15 -2 18 3
~<wac 6 -5 9 14 14 -2 16 3 18 -5
~<wai 6 9 14 -5 16 -2 18 3
~<wal 1 3 3 -2 5 2 7 4 9 -2 10 -2 11 -2 14 6 15 -2 16 8 17 -2 18 -8
~<wan 5 -3 6 3 7 6 10 -2 12 -3 16 -3 17 3 18 -2
~<war 1 -5 4 2 9 -7 10 5 11 8 12 -2 13 2 14 -6 15 -2 17 -3 18 12
~<was 6 -2 9 7 10 -4 12 2 13 3 14 -2 15 -3 16 2
~<wat 2 -2 6 -2 7 9 9 12 10 -2 11 5 14 -5 15 -2 16 -3 17 4 18 -10
~<way 1 -3 6 11 7 3 9 -2 10 -2 11 2 14 -2 16 -4 18 2
~<we> 1 -2 3 -3 6 -2 9 2 11 3 12 -2 14 -3 15 2 17 -3 18 12
~<wea 3 -11 4 2 6 -3 9 2 11 5 14 -3 16 3 17 -3 18 14
~<web 3 2 17 2 18 3
~<wed 14 -2 15 17 18 -7
~<wee 9 3 11 -2 16 2 17 3
~<weg 1 -4 7 -4 9 3 14 -7 16 7 17 5 18 5
~<wei 0 2 6 -2 9 -2 14 -6 16 8 18 4
~<wel 1 2 5 4 12 -3 14 -2 18 10
~<wen 1 8 2 14 7 -3 10 -7 13 -2 14 -3 16 -2
~<wer 1 -5 2 -2 4 -3 5 4 6 -3 9 3 14 11 16 -2 17 7 18 -4
~<wet 6 -4 7 -2 9 -3 10 -2 14 26 15 -2 18 -4
~<wha 0 -3 1 2 15 -4 18 9
~<whe 1 -2 2 3 4 -4 5 -2 6 3 7 -3 9 7 10 3 11 -2 12 5 13 -3 14 -4 15 6 18 -3
~<whi 1 2 3 2 9 -3 10 7 13 -3 16 -2
~<who 0 3 1 -8 4 2 7 -4 9 4 10 2 16 -4 18 10
~<why 2 -3 7 -2 18 9
~<wie 0 16 1 -3 5 -2 6 -2 7 -4 8 -2 9 3 13 -6 14 -4 15 -2 16 7 17 2
~<wif 1 -2 3 -9 4 10 9 2 15 2 18 2
~<wil 1 -2 2 -3 8 2 9 4 10 -2 12 5 13 2 14 -5 15 -3 16 3 17 -5 18 7
~<win 1 -3 3 -3 4 -2 5 -2 6 7 7 -2 14 2 17 7 18 -2
~<wir 0 -2 6 -3 7 6 9 -2 10 4 11 -4 16 -5 18 4
~<wit 0 -7 5 -3 6 -5 7 -2 10 5 11 7 12 4 14 -3 15 -2 17 6 18 2
~<woc 9 7 10 2 12 2 14 -3 16 3 18 -6
~<woh 3 4 8 4 9 -3 11 7 13 -2 14 -7 15 -4 16 -4 18 4
~<wok 6 2 12 2 14 -2 15 -3 18 7
~<wol 1 4
~<won 8 -2 10 -3 13 5 14 12 16 -4 18 -4
~<wor 1 -2 5 -5 6 -3 10 15 12 3 13 -6 14 3 16 -2 17 -6 18 3
~<wou 4 -3 5 -2 7 -2 12 2 13 -2 15 -2 18 11
~<wri 8 -2 14 4 18 3
~<wro 6 -2 8 -2 12 5 14 7 16 -2 18 2
~<wur 1 -4 3 4 4 3 5 -2 8 6 9 -2 10 -2 11 -3 13 -2 14 11 15 -4 16 3 17 -2 18 -3
~<www 18 2
~<yar 2 4 3 -3 6 -2 7 13 9 2 10 -7 14 -4 16 3 17 8 18 -7
~<yea 3 -2 7 -3 9 -5 13 2 14 2 16 2 17 -2 18 7
~<yel 0 13 1 -2 7 -2 9 -2 14 2 18 -4
~<yes 18 6
~<yet 14 2 18 3
~<you 0 2 1 -2 2 4 7 -9 9 -2 14 -3 15 -2 16 -3 18 17
~<zah 0 3 1 -4 7 -4 9 -2 14 -2 18 13
~<zau 2 -4 9 2 14 8
~<zeh 7 5 9 -2
~<zei 1 3 3 -2 4 2 5 -2 7 3 10 -2 11 3 13 3 14 -4 17 -4 18 2
~<zer 6 10 14 -7
~<zie 6 17 9 -3 14 -5 16 2 18 -8
~<zim 4 2 6 4 8 -5 14 2 18 2
~<zis 0 5 18 -2
~<zu> 5 -2 6 -2 8 -3 9 -2 10 3 12 3 14 3 15 -2 16 -4 17 -2 18 12
~<zuf 14 2 18 2
~<zug 6 3 7 -4 9 7 14 -2 16 -4 18 2
~<zum 1 2 6 2 13 -2 15 2 16 -2 18 6
~<zun 0 -4 1 -3 11 18 13 9 18 -11
~<zur 1 2 4 2 14 -5 18 7
~<zus 0 2 5 2 6 -4 10 -2 16 3 17 -2 18 6
~<zwe 5 8 7 -5 9 2 14 4 16 2 18 -8
~<zwi 5 8 16 -5 18 6
~<ава 6 -2 7 4 9 7 11 -3 14 4 18 -3
~<авт 4 -4 5 -3 9 -2 13 -2 14 3 18 8
~<аж> 2 11 6 2 13 -5 14 -2 18 2
~<акт 7 -5 9 5 15 2
~<але 7 -4 11 4 14 2 18 2
~<асф 6 -3 14 7 18 -2
~<баб 12 4 15 2
~<баг 5 -2 7 -2 9 -3 10 -2 14 10 16 3 17 -2 18 4
~<бал 6 9 8 -2 9 -3 13 -2 16 3
~<бат 1 -2 11 7 15 4 17 -2 18 -2
~<бач 9 3 18 2
~<без 1 2 4 -2 8 3 9 8 10 3 11 -3 14 -3 16 -2
~<бет 14 3 16 -2 18 3
~<бо> 7 -2 17 3 18 3
~<бои 2 3
~<бок 18 4
~<бол 11 2
~<бор 3 -4 14 6 18 2
~<боя 6 2 7 -2 13 2 18 2
~<бру 12 3 16 3
~<буд 0 -2 6 2 7 -2 9 4 11 -3 14 -3 17 -2 18 11
~<бул 1 -3 5 2 9 -4 11 2 14 2 16 -2 18 9
~<бур 6 4
~<бют 3 9 6 -3 14 3 17 -4
~<бє> 3 -2 7 23 9 -7 14 -3 17 2 18 -8
~<бєт 2 12 13 -6
~<біг 6 2 13 3 14 -2 17 2 18 -2
~<біл 0 3 3 3 8 -2 9 -2 10 5 11 -2 12 -6 14 5 18 2
~<важ 0 3 6 -2 7 -2 9 2 10 12 14 -7 16 -3 17 3
~<ваз 3 -8 16 3 17 -4 18 13
~<вал 1 31 14 -8 16 -2 17 -2 18 -10
~<ван 7 -2 9 4 12 5 14 4 18 -5
~<вас 4 2 13 3 16 -2 18 6
~<ваш 0 -5 13 3 18 5
~<вві 6 -2 11 5 14 4
~<вдо 7 2 9 -3 14 -3 18 10
~<вдя 4 2 9 3 14 -2
~<вел 15 6
~<вес 7 -2 8 3 15 -2 17 11 18 -3
~<веч 1 4 2 -2 7 6 8 3 14 -3 15 -2
~<вже 5 9 7 4 10 -2 11 9 14 -4 15 -2 16 -2 17 -2 18 -2
~<вжи 6 2 14 -2 16 -4 17 2 18 7
~<виб 5 2 8 4 10 10 13 -2 14 13 16 -2 18 -18
~<вив 1 -4 16 12 18 -4
~<вии 5 2 14 4
~<вик 2 -3 12 6 17 2 18 -2
~<вим 2 -6 9 2 10 14 11 -2 12 3 13 -3 14 -3 16 -2 18 -2
~<вин 2 -3 6 -2 12 2 17 2 18 4
~<вип 5 7 6 9 9 2 14 -5 16 -2 18 -7
~<вир 3 3 10 2 14 -2 17 2
~<вис 3 -2 5 16 6 -8 7 -2 14 -3 16 9 18 -7
~<вит 5 11 7 -2 10 -2 12 -6 13 8 18 -5
~<вих 9 -2 17 9 18 -3
~<вкл 11 2 14 14 18 -7
~<вми 7 -2 13 4
~<вно 10 2 17 7 18 -5
~<вог 1 3 13 -2 14 -2 15 17 18 -10
~<вод 7 5 9 25 14 -4 15 -2 17 -2 18 -12
~<вон 2 5 4 3 14 -5 16 -3 18 5
~<вос 18 3
~<впа 0 -2 3 2 18 4
~<все 1 19 5 -2 9 3 10 -3 11 2 14 -5 15 -3 16 -5
~<вст 0 -4 7 16 9 -3 18 -4
~<всь 4 2 9 4 11 -4 13 2 14 -2 16 -2 18 5
~<всі 3 -3 9 -2 14 2 18 5
~<вхо 6 2 8 -2 10 2 14 -4 18 6
~<вхі 8 5 10 -2 14 4 16 -2 18 -2
~<від 0 6 1 -2 4 -2 6 -2 7 3 8 -2 9 5 11 -8 14 7 16 -2 17 -2
~<віз 14 15 16 -2 18 -3
~<віи 1 4 6 2 7 -2 9 -2 13 2 14 -3 16 -2 18 5
~<вік 1 9 9 -2 14 2 16 -2 17 2 18 -2
~<він 3 5 4 12 5 7 9 -2 10 -3 11 3 12 -6 14 -7 16 -3 17 -3
~<віт 4 3 8 -2 9 -2 16 -2 17 2 18 5
~<газ 0 7 6 -4 9 -3 10 -2 11 -4 14 8 18 6
~<ган 18 3
~<гар 9 4 10 -2 11 11 16 -2 18 -7
~<гер 4 3 14 -2 15 2 18 3
~<гли 0 -5 14 2 18 2
~<гна 4 3 9 -2 10 -2 18 2
~<гов 9 13 11 -3 12 5 14 -2 18 -6
~<год 5 28 12 -8 14 -2 16 -2 18 -7
~<гол 6 11 14 -4
~<гор 1 3 3 -3 4 -2 9 7 10 -2 11 -2 13 7 14 -3 16 -2 17 -2
~<грі 9 -2 11 2 13 4
~<гуд 7 -2 9 19 13 2 14 -2 16 -2 18 -9
~<гул 1 4 2 -2 7 5 14 -2 16 2
~<гіл 6 4 14 -8 16 9
~<дад 7 -5 9 14 11 -2 18 -3
~<дат 1 -2 9 2 15 6
~<дах 6 12 7 4 9 -2 10 -2 16 -2 18 -2
~<две 1 6 5 6 6 -2 7 -2 8 7 9 -3 10 -4 15 10 16 -5 17 3 18 -10
~<дво 1 -4 3 2 5 -2 6 -4 7 9 11 -2 12 -2 14 8 15 11 16 3 17 -3 18 -11
~<дві 8 4 14 17 18 -12
~<де> 1 -16 16 7 18 14
~<ден 6 3 9 -4 12 2 14 2 16 -2 17 10 18 -6
~<дер 3 2 6 2 14 8 16 -12 18 6
~<дес 4 2 9 2 11 -2
~<дзв 12 -3 15 5
~<див 14 -5 18 6
~<дим 15 4 16 3 18 -2
~<дис 9 8 11 -3 12 2 18 -2
~<дит 0 4 3 3 4 -2 11 -2 15 2 17 -3
~<дих 0 3 1 9 4 3 9 2 16 -5 18 -3
~<дня 10 2 14 -2 16 4
~<до> 3 -4 8 8 9 -3 10 -4 11 4 12 -3 13 3 14 -2 15 -2 16 -3 18 6
~<доб 6 2 9 -2 16 2 18 4
~<дов 6 3 9 -3 10 -2 11 3 12 2 14 -7 18 11
~<дод 1 -2 3 -2 7 3 16 5 17 -2 18 6
~<док 18 5
~<дол 1 5 16 -2 18 3
~<дом 2 -5 9 12 11 -2 14 -2 15 10 16 7 18 -12
~<дон 2 6 18 4
~<доп 0 -4 9 3 17 -3 18 8
~<дор 6 -5 10 8 14 15 15 -2 16 11 18 -16
~<дос 1 -2 2 -3 3 2 7 -2 9 2 18 4
~<дощ 7 14 14 -4 18 -3
~<дру 18 4
~<дуж 5 2 9 -5 10 2 14 -4 16 2 17 3 18 4
~<душ 7 -2 9 21 14 -5 18 -7
~<дяк 3 2 5 -3 10 -2 16 -2 18 14
~<дід 2 -2 15 2 18 4
~<діл 18 3
~<діт 6 5 11 -2 16 -8 17 3 18 8
~<еле 0 -2 9 -3 10 16 12 -3 13 3 18 -7
~<жек 18 2
~<жив 4 2
~<жод 10 4 18 -3
~<жін 4 4 17 -2
~<за> 0 -3 6 -2 9 -3 10 -3 12 2 15 -2 16 -2 17 -3 18 16
~<заб 5 -3 7 -2 9 2 12 -8 13 2 14 2 16 -3 18 12
~<зав 2 -2 6 8 8 10 9 -3 10 2 11 -2 15 -2 16 -4 17 -2 18 -2
~<заг 1 2 13 -2 14 -2 15 5 16 2
~<заз 4 2 9 3 14 -2
~<заи 8 17 10 2 14 -2 15 -2 16 -2 17 3 18 -8
~<зак 1 2 2 -2 3 -4 4 -3 5 2 7 2 8 -4 10 2 12 -2 14 3 18 6
~<зал 2 2 6 9 9 3 10 -2 14 -4 18 -4
~<зам 2 3 5 4 8 17 14 -10 15 6 16 -3 18 -9
~<зап 2 -3 5 -2 9 2 10 6 11 2 12 8 14 -3 16 2 18 -5
~<зас 3 -4 6 -2 7 -10 9 10 14 7 17 2
~<зат 14 5 18 -2
~<зах 5 13 9 -2 10 2 14 -4 16 -4
~<зач 5 -2 10 -2 12 2 14 10 16 -2 18 3
~<зая 0 3 11 2 14 -3 18 3
~<заі 14 12 15 5 16 -2 18 -8
~<збо 18 9
~<збр 3 5 18 -3
~<зве 2 -2 5 -2 7 2 9 -3 14 -3 15 -2 16 -4 17 15 18 2
~<зви 2 2 6 -5 14 -2 16 6
~<здр 18 4
~<зем 1 -2 2 8 3 -2 7 28 10 -3 14 -3 15 -2 16 -3 17 -2 18 -14
~<зла 7 -2 9 3 12 2 13 3 14 3 15 3 16 -5 18 -4
~<зли 0 -3 9 6 13 2 16 -2 18 -2
~<змо 0 3 2 2 13 -2 14 -2 16 -4 18 15
~<змі 8 -2 9 4 12 -2 14 -3 15 17 16 -2 18 -7
~<зна 1 2 9 -2 13 -2 14 7 18 3
~<зно 0 -2 3 2 18 9
~<зро 0 -5 2 -4 3 -2 4 2 9 -2 18 17
~<зуп 3 4 14 -2 18 -2
~<зі> 0 -2 3 2 7 10 8 -2 14 -6 18 -2
~<зір 7 5 8 6 9 -5 14 -3 16 -3
~<иде 1 4 7 3 14 -3 16 -2 18 4
~<иог 1 -4 6 2 7 -2 12 3 13 2 14 -2 16 3
~<ишл 9 -2 18 3
~<каб 2 8 5 15 10 6 12 -5 14 -3 16 -4 18 -7
~<каз 4 3 14 -2 15 2 18 3
~<кал 9 15 14 -2 18 -5
~<кам 14 3 15 4 18 -3
~<кан 7 4 9 6 16 -3
~<кап 11 2 12 3 14 4 18 -4
~<ква 0 4 3 3 8 7 9 2 10 -3 11 -6 14 2 15 2 18 -5
~<кви 0 -3 3 -2 13 3 14 3 18 5
~<кві 3 -4 4 -3 9 -2 10 2 12 2 14 -2 17 -2 18 17
~<кин 6 2 13 3
~<клу 1 27 6 -5 14 6 17 -2 18 -15
~<клю 8 2 14 -2 15 13 18 -6
~<кни 8 4 18 3
~<кож 1 4 2 -2 7 5 14 -2 16 2
~<коз 6 7 18 -3
~<кол 2 2 4 -3 6 -4 7 -5 9 7 12 2 13 -2 17 -2 18 6
~<ком 7 5 9 -3 14 -6 17 3 18 4
~<кон 1 -9 2 -3 9 -2 11 2 13 9 14 -2 16 8
~<кор 1 19 2 2 7 4 9 -5 10 4 14 -3 16 -4 18 -9
~<кот 0 17 11 4 18 -9
~<кра 0 -2 7 2 9 6 14 4 18 -3
~<кри 0 -6 5 3 12 -2 14 -2 17 12 18 -2
~<кро 4 5 17 -2
~<кул 2 -2 15 2 18 4
~<кух 1 -3 5 2 10 -2 13 2 18 5
~<кущ 16 -6 18 9
~<кіл 14 2
~<кім 7 9 14 -2 18 -2
~<кіо 12 2 14 -3 18 6
~<лам 10 20 14 -2 18 -5
~<лас 0 -4 9 2 11 -2 18 6
~<лед 1 -9 6 10 11 2 13 9 14 -3 18 -4
~<леж 2 8 3 2 10 -3
~<лет 14 8 18 -4
~<лис 1 -4 6 12 9 2 14 -3 16 7 18 -7
~<ллє 9 3
~<люд 2 -2 3 5 4 2 6 2 9 4 10 -2 11 -2 12 3 18 -6
~<літ 4 2 17 -3 18 2
~<ліф 5 18 6 -2 9 -3 11 -2 12 18 14 -4 15 -2 16 -3 17 -3 18 -12
~<ліх 10 8 18 -4
~<ліч 0 -2 9 -2 14 2 18 6
~<маб 7 -2 9 2 16 7 18 -2
~<маи 16 -6 18 12
~<мал 5 11 9 7 11 -3 14 -3 18 -7
~<мам 5 2 9 -2 16 3
~<мат 6 2 7 -2 13 2 18 2
~<маш 0 -3 2 7 6 -2 9 -2 10 -3 13 4 16 -2 17 4
~<меб 7 -4 10 -2 14 -4 16 2 17 17 18 -3
~<мен 3 11 5 5 14 -2 17 -2 18 -6
~<мер 1 -2 5 -2 7 -3 10 -2 11 12 12 5 14 2 16 -2 17 -2 18 -4
~<меш 0 2 12 3 14 -3 15 -2 18 7
~<ми> 0 5 1 2 2 -2 4 -2 5 12 7 4 9 -4 10 -2 11 -2 12 -4 14 5 15 -2 17 -2 18 -2
~<мии 7 8 9 -5
~<мин 4 -2 7 -4 9 11 10 2 18 -4
~<моб 5 -2 6 2 12 2 14 -4 18 5
~<мов 6 4 14 -5 18 6
~<мож 3 -2 4 -4 5 4 6 3 8 9 16 -5 17 4 18 -5
~<мор 4 3 13 3 14 -3 16 -2 18 6
~<моя 3 3 16 -2 18 4
~<моє 2 -3 10 4 14 -2 15 -2 17 6 18 4
~<мус 0 3 7 2 9 -2 12 -2 16 9 18 -4
~<мы> 2 -2 3 2 7 -2 17 2 18 4
~<міг 7 4 18 4
~<між 5 19 8 -5 14 6 18 -6
~<міс 7 -2 9 9 10 2 14 -2 16 2 18 -5
~<на> 0 -2 1 3 5 -3 6 2 7 -2 8 2 9 -2 10 -3 11 -2 12 4 14 3 15 3 16 2 17 -3 18 -3
~<нав 2 6
~<над 4 2 5 2 6 4 7 -2 10 -2 13 -2 14 -4 16 2 18 3
~<нак 4 16 6 -2 12 2 18 -3
~<нам 0 14 3 2 7 -5 8 2 9 6 11 -9 18 -6
~<нап 3 2 10 12 14 -2 18 -5
~<нар 2 5 7 -2 9 -5 11 5 18 3
~<нас 3 -4 5 8 7 4 8 10 9 4 10 -2 12 -3 13 -2 14 -2 16 -2 17 -2 18 -8
~<нах 6 5 13 -2
~<наш 9 -3 11 2 17 -2 18 2
~<не> 0 -2 1 -2 2 -3 4 2 8 2 10 5 12 5 13 4 14 2 18 -10
~<нед 9 -2 12 4 14 16 16 13 18 -20
~<нез 6 -12 12 2 14 -4 16 13 18 5
~<нем 1 2 5 -3 7 -5 9 13 10 -2 11 9 15 -2 17 -2 18 -5
~<нео 18 2
~<неп 0 -3 9 6 14 -3 16 7 18 -2
~<нет 2 -2 3 2 7 -2 9 11 11 -3 12 4 14 -2 16 -2 18 -2
~<неі 14 -2 18 7
~<нов 11 -2 14 -3 16 3 18 7
~<ні> 7 4 14 -3 18 8
~<ніх 1 -3 9 -4 14 -2 16 2 18 8
~<ніч 1 8 2 -5 8 12 9 -2 14 -6 16 -4 18 3
~<обв 6 3 16 -2
~<обл 14 13 18 -5
~<обр 2 -2 3 2 6 -4 7 -2 14 3 16 4 17 2
~<обі 0 2 14 2 16 -3 18 2
~<ого 2 2 6 -6 7 -2 9 2 10 -3 14 14 18 -2
~<одр 3 2 7 2 16 2
~<ози 18 4
~<опа 7 2 11 9 18 -6
~<опл 3 -3 10 2 18 3
~<осв 2 2 10 3
~<отв 2 -2 3 2 7 -2 17 2 18 4
~<ото 0 -3 11 2 13 3
~<очі 1 21 10 -2 14 -4 16 -4
~<пад 6 7 16 -4
~<пал 1 3
~<пан 10 2 12 3 16 -2
~<пар 5 -3 7 13 9 -5 12 -7 15 -2 16 -3 17 2 18 6
~<пах 0 5 13 -2
~<пер 2 3 3 -5 5 -3 6 -2 7 3 9 -4 10 9 11 -2 14 6 15 -2 17 -2 18 3
~<пис 2 -3 5 4 9 -2 17 2
~<пит 3 2 10 4 14 -3 17 2
~<пиш 16 2 18 2
~<пла 1 -14 5 2 7 6 8 -2 9 -3 12 -2 14 12 16 5 18 4
~<пли 0 2 4 2 6 -3 9 -3 10 -3 14 9 16 -2
~<по> 7 2 9 5 11 -3
~<поб 1 -2 3 -10 4 -2 14 11 17 -5 18 13
~<пов 1 6 5 10 6 3 9 -2 11 -2 12 9 14 -2 15 3 16 -6 17 -2 18 -9
~<пог 0 12 3 4 6 -4 7 -2 9 3 11 -8 13 4 14 4 16 -2 18 -6
~<под 10 2 14 9 18 -6
~<пож 1 -6 12 -2 14 11 15 -2 16 7
~<поз 6 3 12 2 14 -2 18 3
~<пок 0 -3 1 -4 2 -2 13 2 16 11
~<пол 4 3 9 -2 10 -2 12 4 16 -2
~<пом 9 4
~<поп 2 -2 3 2 9 2 10 4 11 -3 17 2 18 -2
~<пор 7 -5 9 6 12 3 14 -2
~<пос 3 2 7 -2 14 -2 16 3 18 5
~<пот 4 3 7 3 9 -2 16 -2
~<поф 14 15 18 -7
~<пох 6 -5 14 16 18 -5
~<поч 0 -3 7 -2 9 3 13 3
~<пош 6 -4 14 6 15 4 18 -2
~<поя 1 2 4 -2 7 -3 9 4 10 2 14 -2 18 3
~<пра 0 -2 2 11 5 -2 12 4 13 5 14 -5 16 -2 18 -5
~<пре 7 2 9 5 14 -2 16 2
~<при 1 -9 4 -4 5 -2 6 11 8 -2 9 -3 10 4 12 6 14 -3 15 -2 16 8 17 -2 18 3
~<про 0 -2 2 -2 3 -2 7 -2 9 5 11 -3 14 8 15 2 16 -3 17 -2
~<пят 12 2 14 -2 15 4
~<пів 5 16 18 -9
~<під 1 3 2 -2 7 13 8 5 9 -3 10 -3 12 -2 15 -3 16 2 18 -4
~<піс 7 -9 14 12 16 2 18 2
~<піш 1 2 6 4 9 -2 10 -2 11 4 12 2 13 -2 14 -5 16 -2 18 8
~<раз 0 2 5 -2 9 -5 11 2 14 4
~<раи 7 2 9 -3 16 2 18 3
~<рак 7 4 9 5 18 -5
~<рап 18 4
~<реа 18 3
~<рем 6 -2 7 -7 9 4 12 2 14 14 17 6 18 -9
~<рин 12 2 14 -2 18 5
~<роб 7 -2 14 2 18 3
~<роз 0 -4 1 -2 5 -2 8 -2 10 3 11 -2 12 5 14 -4 16 14 18 -3
~<рок 1 -2 9 -2 10 -2 14 19 16 -2 18 -7
~<ром 1 5 16 -2 18 3
~<рук 2 12 13 -6
~<різ 0 -2 3 3 14 -2 16 3 18 4
~<річ 5 2 10 -6 18 8
~<сад 6 2 13 3
~<саи 18 4
~<сам 1 -4 3 -3 5 12 7 2 9 -4 10 -2 11 3 14 -3 15 -2 16 -3 17 3 18 7
~<сва 16 9 17 9 18 -10
~<свя 8 -2 17 2 18 4
~<сві 1 4 9 -2 10 18 12 4 14 -7 15 -2 16 -2 18 -9
~<сер 0 3 2 2 7 3 14 -3 16 -3 18 8
~<сиф 9 3
~<ска 4 3 10 11 14 -2 15 2 16 -2 18 -3
~<скл 6 4 9 6 11 2 14 -6 16 8 18 -7
~<скр 0 -3 4 2 8 -2 12 2 13 2 14 5 15 3 17 -4
~<сла 9 4 18 -2
~<сли 14 -2 16 17 18 -7
~<сло 6 10 7 3 9 -2 14 -3
~<сме 12 -3 16 8 18 -3
~<смо 4 -2 7 3 16 9 18 -2
~<смі 1 10 4 -2 9 -2 16 13 18 -8
~<сні 16 3
~<соб 5 3 14 -2 17 15 18 -3
~<сол 1 5 16 -2 18 3
~<сон 5 3 10 -6 18 8
~<спа 17 6 18 -3
~<спл 9 -2 18 2
~<спо 0 -4 6 -2 13 2 14 2 18 7
~<сро 6 -2 11 2 12 2 18 3
~<ста 5 3 6 -4 9 -4 10 -4 14 4 16 -2 18 11
~<сте 2 -2 7 7 9 -3 14 20 15 -2 16 -2 18 -14
~<сти 2 3 10 -2
~<сто 5 3 6 -8 14 8 16 7 17 -2 18 -5
~<стр 1 -2 2 2 3 10 9 2 10 2 11 -2 14 -4 18 -4
~<сті 2 -2 4 3 5 -2 6 9 9 -2 10 -2 11 -2 12 2 14 7 15 -2 16 7 17 -2 18 -10
~<суд 3 -3 18 2
~<сум 0 -3 13 3 14 2 18 2
~<сус 1 10 3 -5 7 3 9 -4 12 -2 14 -4 16 -3 17 10 18 2
~<сух 1 -3 6 6 18 -2
~<схо 9 3 10 -3 12 2 16 8 18 -6
~<сьо 12 4
~<сяя 14 -2 18 7
~<сід 5 3 10 -6 18 8
~<сім 11 3
~<та> 1 3 14 -3 16 -7 18 13
~<так 0 -3 4 -2 7 -7 10 7 12 -3 14 8 15 -2
~<там 1 4 2 -2 7 4 14 -2 18 2
~<тар 14 2
~<те> 11 3 18 3
~<теж 18 3
~<тел 5 -2 6 2 12 2 14 -4 18 5
~<тем 5 2 10 -4 11 2 12 2 18 4
~<теп 9 3 10 -2 11 2 15 2 16 -2 18 2
~<тер 1 -3 3 -3 9 2 11 2 18 5
~<теч 7 4 9 4 10 -2 13 3 18 -3
~<тиж 1 -2 7 -2 9 9 11 11 14 -2 18 -7
~<тис 7 -2 9 5
~<тод 16 2 18 2
~<тор 2 6 7 -6 9 -4 13 -3 14 2 18 7
~<тра 7 -2 9 7 11 -2 16 4 17 2 18 -6
~<тре 9 4 10 3 11 -2 14 20 15 -2 16 -10 18 -5
~<три 0 2 5 -2 6 7 7 2 8 6 9 -4 12 -2 14 -2 16 -3 18 3
~<тро 6 -2 9 -3 11 3 14 7 15 4
~<тру 9 13 14 4 18 -8
~<трі 2 -12 6 5 9 14 10 -2 13 -2 15 11 16 -2 18 -7
~<тут 4 2 5 2 7 -2 16 -4 17 2 18 5
~<тяг 13 7 16 2 18 -3
~<тяж 15 2
~<тіл 2 2 6 -2 14 -2 17 3 18 2
~<уві 0 -5 13 3 18 7
~<уде 10 3
~<уже 0 3 3 2 5 12 7 -2 9 3 10 3 11 -2 12 -7 14 -4 16 -2
~<уми 9 3
~<уні 7 4 9 5 18 -5
~<упа 2 -2 14 -2 15 2 18 4
~<ура 9 2 12 -3 16 2 18 2
~<уря 3 -5 5 2 8 -2 12 -2 18 6
~<усе 5 13 7 5 9 -5 12 2 16 -2 18 -4
~<усм 6 2 15 2
~<фар 14 3
~<фас 6 -11 14 4 16 14 18 -3
~<фон 3 -2 7 30 14 -2 17 -2 18 -12
~<фот 1 -2 3 -2 7 3 16 5 17 -2 18 6
~<хво 15 2
~<хло 6 2 13 3
~<хма 4 3 9 -2 10 -2 18 2
~<ход 5 -2 6 2 7 -2 11 -2 12 11 14 -3 16 4 18 -6
~<хол 9 5 11 4 13 6 18 -5
~<хоч 2 -3 3 -2 14 2 17 2 18 4
~<хто 3 4 6 -3 8 10 9 -2 11 -2 16 -4 17 -2 18 4
~<це> 2 -2 7 -3 11 2 13 -2 14 -3 15 -2 18 12
~<цег 6 2 14 -4 16 4
~<цю> 8 4 18 3
~<ціл 17 2
~<цін 0 -5 3 2 4 2 13 2 14 -3 16 2 18 8
~<час 0 2 2 -2 6 -2 7 -3 10 6 14 3
~<чек 18 3
~<чер 4 -4 5 -3 9 5 10 -3 11 -2 13 5 17 4
~<чи> 9 -2 10 2 14 -4 17 3 18 10
~<чол 9 2 12 -3
~<чом 6 2 9 -2 11 3 14 -3 15 -2 18 7
~<чор 1 30 14 -8 17 -2 18 -10
~<чут 1 2
~<шан 10 2 14 -2 16 5
~<шаф 1 3 13 -2
~<шви 4 -3 5 2 9 -4 10 -2 14 5 18 10
~<шип 0 5
~<шко 18 3
~<шкі 6 3 12 2 14 -2 18 3
~<шла 7 5 9 -5
~<шма 16 3
~<шос 7 2 9 -3 14 -3 18 9
~<шук 4 3 14 -2 15 2 18 3
~<шум 11 8 17 -2 18 -2
~<щас 14 -2 18 7
~<щир 3 3 14 3
~<що> 7 -5 9 16 10 -2 11 -3 14 -3 15 2
~<щод 7 -3 9 4 10 2
~<щом 9 -2 18 2
~<щон 0 -3 17 8 18 -2
~<щос 1 16 10 -5 14 -2 16 8 18 -8
~<як> 2 -3 8 4 14 -2 15 2 16 -2 17 2
~<іде 5 2 7 2 12 5 18 -2
~<із> 5 9 7 -6 9 4 12 -5 14 -2 16 6 18 -5
~<іме 4 2 13 3 16 -2 18 6
~<інс 10 2
~<інш 18 4
~<ірж 7 -8 9 13
~<іск 2 9 15 -8
~<іст 1 20 10 -2 14 -4 16 -2 18 -6
~aar> 7 3 16 -2
~abbi 0 4 4 2 15 3 18 4
~abe> 3 6 10 -3 14 -3 15 21 16 -5 17 -2 18 -8
~abel 2 8 10 2 14 -3 16 5 18 -5
~aben 1 2 7 3 9 4 12 -2 14 -3 16 -4 17 2
~aber 9 3 12 3 18 -3
~abfa 6 6 18 -2
~abfl 9 6 16 -2 18 -2
~abge 1 -3 2 2 7 4 8 -3 9 -2 10 -4 13 2 14 3 15 6 16 -2 17 -2 18 5
~abla 7 -2 9 11 18 -5
~able 2 -2 9 -2 10 16 14 6 16 -2 17 -2 18 -9
~abou 1 -8 4 2 6 3 8 2 13 2 14 -3 16 -2 18 7
~abov 6 9 7 3 9 -2 14 -4 16 -2 17 7 18 -9
~abre 6 -3 11 2 14 2 18 3
~abro 6 2 7 2 9 -3 18 4
~abwa 9 8 16 -3
~aby> 11 3 14 -2 17 12 18 -8
~ace> 1 -9 3 -2 4 -2 8 3 15 -2 17 -2 18 23
~ach> 1 3 5 8 6 7 9 4 10 -2 11 -2 14 -5 15 -2 17 -5 18 -2
~achb 0 5 1 3 3 -3 4 -5 13 2 14 -3 17 10
~ache 0 4 3 4 5 -2 7 10 10 -2 11 -2 12 -2 14 -3 16 -5 18 4
~achi 0 -2 1 3 2 4 9 -3 13 15 14 -2 16 -2 18 -7
~achs 3 2 7 -4 9 5 14 -9 16 4 17 3 18 3
~acht 3 -2 8 -2 9 -4 17 26 18 -14
~ack> 1 3 2 2 3 2 4 -7 5 3 6 2 9 7 10 7 11 -3 14 3 15 -3 17 -2 18 -11
~acke 0 -2 3 3 5 -5 6 -3 9 18 10 2 12 4 14 6 15 -2 16 -4 17 -2 18 -11
~ackl 1 3 2 -3 10 -2 15 11 18 -4
~acks 3 -11 16 2 17 -2 18 15
~acro 2 -5 10 7
~act> 17 2
~actl 18 7
~addr 7 4 9 -2 18 4
~ade> 14 -5 16 2 17 2 18 4
~aden 14 3 16 2 18 4
~adia 9 -3 11 15 14 -3 16 -4 18 -2
~adig 14 18 16 -2 18 -8
~adin 1 3 7 7 9 -5
~adva 3 -2 14 2 18 3
~adwe 6 5 7 -3 9 5 14 -6
~ady> 5 10 7 3 9 -4 12 -7 14 4 16 -2
~afet 15 -2 18 4
~aff> 5 5
~affi 14 -3 16 8 18 2
~afte 14 5
~afti 18 5
~agai 0 2 2 -2 5 -2 7 -5 9 2 12 10 16 -7 17 -4 18 11
~agan 4 -2 11 2
~age> 0 -2 7 3 9 -7 10 2 11 -3 14 -6 15 2 16 8 17 -2 18 8
~agen 0 -3 3 5 7 -2 8 3 9 -4 10 -2 14 -2 15 -2 16 9 17 -3 18 2
~ager 12 4 16 -2 18 3
~ages 5 8 7 4 9 4 12 -5 14 -3 16 -2
~agie 9 -2 10 7
~agli 8 4
~aglo 7 -2 14 20 18 -11
~ago> 0 -2 3 3 16 2
~agre 1 2 9 3 15 -4 16 2
~agt> 2 -4 3 -13 14 4 16 7 17 21 18 -7
~ahle 0 4 10 4
~ahlt 1 -5 7 -4 9 -2 18 13
~ahme 11 2 18 2
~ahn> 7 4 9 -5 14 6 18 -3
~ahna 18 2
~ahr> 1 -2 4 -5 6 3 18 6
~ahrb 14 7 18 -2
~ahre 1 -2 2 -2 7 13 9 -3 14 7 15 -2 16 -3 18 -5
~ahrl 14 4
~ahrr 8 -5 14 4 15 8 16 3 18 -3
~ahrs 2 2 5 2 12 14 16 -4 18 -7
~ahrt 5 -2 7 -2 9 9 14 -4 18 6
~aid> 1 2 3 -2 7 -2 13 -2 16 -5 18 10
~ail> 4 -3 11 -2 14 10 18 -3
~aili 7 12 18 -5
~ain> 0 3 5 -2 6 -2 7 5 9 10 10 -2 11 -2 12 6 15 -2 16 -3 17 -5 18 -5
~aini 5 4 6 15 9 -3 14 -5 16 -2 18 -2
~ains 1 12 7 -2 9 -5 11 -2 14 3 16 4 18 -4
~aint 7 7 14 3 16 -4 18 2
~air> 0 4 1 7 5 -2 6 9 13 -2 16 -3 18 -5
~aire 9 4 14 2 18 -4
~airs 1 13 2 5 3 4 4 -4 5 -2 6 2 7 5 9 -3 10 -3 11 -2 14 -9 15 -2 16 -6 17 5
~airw 1 -6 2 -6 10 6 16 8
~ake> 1 2 2 -3 7 -3 11 -2 14 -5 15 2 18 8
~aken 4 3 6 -3 14 3 16 -3 18 6
~akes 0 2 5 -6 6 -4 9 2 10 -5 12 12 13 8 14 6 15 7 16 -5 17 6 18 -18
~aket 3 -2 4 -2 6 3 18 6
~akin 2 3 3 12 5 -3 6 6 7 -5 9 2 10 -3 11 3 12 2 14 -6 16 -2 17 -2 18 -3
~aks> 9 -5 10 -2 13 4 14 12 15 6 18 -5
~alar 0 3 1 3 5 7 10 -3 11 -2 12 -3 14 -2 15 5 16 -2 17 7 18 -8
~alco 1 -4 5 8 9 -2 10 -2 11 -2 13 2 14 -7 16 6 18 7
~ald> 7 -3 18 6
~alf> 5 4
~alk> 1 -2 5 2 6 -4 7 4 14 -3 16 10 18 -3
~alko 6 -5 7 -2 9 -2 12 2 14 6 18 7
~alks 6 2
~all> 1 -2 4 -2 5 -3 6 -4 7 4 10 5 11 -2 13 -2 14 10 16 2
~alle 1 2 4 3 5 -3 6 -3 7 -2 12 3 16 -3 18 7
~alli 7 2 8 -2 14 3 16 -2 18 3
~allo 1 -2 2 -2 18 3
~alls 4 -2 6 -4 7 -2 8 3 10 -2 14 2 15 -3 18 9
~allt 6 -2 12 -4 14 -3 16 3 17 -3 18 10
~ally 2 2 6 -2 18 5
~almt 1 2 16 -2
~alre 5 2 9 -2 12 -2 14 5
~alsc 14 2 18 2
~alt> 9 -3 10 -2 11 19 12 2 14 7 15 -2 16 -2 18 -13
~alte 2 3 4 -2 7 -3 10 2 11 -2 14 3 15 -2 18 2
~alth 3 -2
~alve 0 2 9 8 11 2 14 -2 18 -4
~ambu 18 4
~ame> 1 -8 4 2 5 2 6 -3 7 8 10 -2 13 -2 14 4 16 -3 18 4
~amen 3 -4 6 3 8 -2 9 2 14 2 16 -2 17 -4 18 4
~ames 1 4 9 3 18 -2
~amil 1 -2 6 2 12 2 14 -8 16 -3 18 12
~amin 4 7 5 6 7 6 12 -3 14 -2 16 -2 18 -7
~amme 5 6 6 -9 7 -3 10 -2 13 4 14 2 16 -3 17 7
~amml 1 3 2 -3 5 3 14 -2 16 -2 18 5
~amn> 1 6 12 2 14 -2 16 -3 17 -3 18 6
~amp> 1 -6 2 3 10 15 18 -4
~ampe 1 4 2 8 4 -2 7 -3 9 -3 10 17 12 -5 14 -11 17 2 18 -3
~ampl 18 2
~anbe 12 2 18 7
~ance 6 7 7 2 8 -7 9 -3 10 -2 14 10 15 -4 16 3 17 -2 18 7
~anch 0 2 1 -2 6 13 9 -2 10 4 14 -11 16 9 18 -6
~and> 0 2 1 4 4 2 5 2 6 3 7 2 9 -3 10 -2 11 -3 13 -2 15 -2 16 -2 17 2
~ande 3 -3 6 6 10 -2 14 14 15 -3 16 -4 17 -2 18 -2
~andi 0 4 6 -3 7 -2 9 -4 11 -3 14 -5 17 6 18 10
~andl 1 2 2 -2 3 -2 5 8 6 -3 9 2 14 -6 16 2 18 2
~andn 3 3 10 -2 14 -2 18 3
~ands 9 3
~andw 11 3 15 -2 18 3
~andy 5 2 11 2 12 -2 14 -2 18 5
~ane> 6 4 14 -3
~anel 6 6 14 -5
~anfa 2 3 11 2 12 2
~ang> 1 -3 2 5 3 -4 4 -2 5 -3 6 2 7 -2 8 -4 9 -3 10 8 13 -2 16 7 17 11 18 -10
~anga 3 2 17 2
~ange 0 -2 1 3 3 7 5 2 10 -2 11 -2 14 -3 15 2
~angi 1 2 2 4 5 2 6 5 16 -3 18 -3
~angl 6 11 14 -5 16 -4
~angs 2 -4 3 7 10 4 12 3 14 -4 16 2 17 8 18 -10
~angt 5 -2 9 -2 10 -3 12 8 14 -6 15 -2 18 10
~anin 1 -2 6 4 14 7 16 -3
~ank> 0 -3 1 2 2 -2 5 -3 6 -5 10 -4 11 -2 13 2 14 26 15 -2 16 -2 17 -2 18 -5
~anke 9 -3 13 2 14 -9 15 -2 16 -2 17 -2 18 24
~anks 1 -4 3 -2 12 2 15 -2 18 13
~ann> 1 -2 3 -2 7 8 8 3 10 -3 14 -5 16 -4 18 7
~anno 4 3 14 -2 15 5 18 -3
~annt 1 2 10 3 12 3 14 -2 18 2
~ans> 7 10 9 -2 14 -7 16 6
~ansc 7 -9 9 7 14 -3 15 -2 18 11
~anse 1 2 18 3
~answ 5 5 7 -2 10 -2 12 -2 16 -2 18 7
~ant> 0 -3 1 4 4 -2 5 6 6 -2 7 3 9 -5 10 -3 12 -2 14 -6 15 6 16 -3 17 4 18 4
~ants 0 2 3 4 18 -3
~antw 7 3 11 -3 18 5
~any> 3 -2 5 -2 8 6 10 2 12 -3 15 -4 16 -2 18 8
~anyo 4 3 8 -5 14 -3 15 -2 16 2 18 8
~anyt 9 3 18 2
~anz> 9 4 16 -2 18 2
~anze 3 2 5 -3 7 -3 8 -2 9 6 10 -2 12 4 14 -3 18 2
~anzt 6 2 14 -3 18 4
~aper 6 2 7 2 9 -3 14 2 18 3
~apon 3 -10 4 2 6 -3 16 3 18 11
~appe 5 -5 6 2 10 -4 11 -2 14 4 15 14 16 -4 17 -2 18 -2
~appo 18 5
~appy 2 3 10 2 12 -3 18 3
~aps> 7 -3 9 3
~apse 6 3
~aput 2 -6 8 -4 9 4 10 3 14 2 15 -2 16 6 17 2 18 4
~arag 0 -2 5 -3 7 3 9 -3 10 3 12 -2 14 4 15 -2 16 11 18 -7
~aran 6 4 14 -2 18 4
~arbe 1 -2 3 -3 4 2 12 2 13 -4 14 -2 16 8 18 6
~arce 6 -3 9 -2 10 -2 11 -2 15 32 16 -3 18 -11
~ard> 2 2 5 -5 6 -3 10 -2 12 -3 13 6 14 6 15 -2 16 -2 17 5
~arde 1 -2 2 -2 7 -3 9 4 10 3 14 -4 17 3 18 5
~ards 6 2 14 6 18 2
~are> 0 -2 2 2 3 8 4 2 6 2 9 -2 11 -3 12 -3 14 -7 15 2 16 -2 17 2 18 2
~area 18 4
~ared 3 10 18 -2
~aret 14 -2 16 8 18 -3
~arge 2 5 6 -2 7 -2 9 2 10 5 13 -3 16 7 18 -5
~arie 9 3 18 -4
~arin 0 8 3 -2 7 -4 9 8 14 -3 15 15 16 -7 17 5 18 -14
~ark> 2 -6 6 -3 7 2 8 -2 10 20 11 -2 13 -2 14 3 16 2 18 -6
~arke 1 -2 3 5 7 -3 15 -5 16 -3 18 11
~arki 12 2 14 -3 16 6
~arkp 1 -5 14 2 16 23 18 -15
~arks 2 7 14 2 15 -6 16 -2 18 5
~arkt 1 -4 4 2 18 5
~arly 1 -3 4 -2 8 2 16 4 18 6
~arm> 0 2 1 2 4 2 5 5 9 -11 10 -3 12 -3 13 2 14 -3 15 3 16 -2 17 11 18 -5
~arme 3 2 9 -2 11 14 18 -7
~arn> 0 -2 1 3 3 -2 4 -2 6 2 14 -2 16 -2 17 3 18 6
~arou 6 -3 11 2 15 5 16 -2 17 2
~arpe 14 3 16 2 17 3 18 -2
~arpl 6 3 16 -2 18 2
~arre 6 2 7 2 9 -3 17 6
~arri 2 -4 6 6 10 -2 18 5
~arro 1 2 13 -3 16 2 17 -5 18 9
~ars> 1 -2 4 -2 5 -2 7 -4 9 -3 12 2 17 -2 18 12
~art> 2 -4 4 -5 7 2 13 15 14 -2 16 2 17 5 18 -4
~arte 3 -7 5 4 9 6 10 12 12 -4 14 -12 16 -2 18 8
~arti 6 2 14 -2 18 3
~arto 1 6 2 -3 10 -7 16 6
~arts 14 -3 16 4 17 -2 18 6
~arty 1 -3 3 -6 17 -5 18 17
~arum 8 2 9 4 14 -2 16 4
~arvi 6 2 12 2 14 -2 15 -3 18 7
~arz> 1 10 14 13 18 -15
~arzt 4 4
~asch 5 -3 8 -2 10 2 12 -7 13 9 14 -6 16 9 17 -2 18 3
~ase> 0 2 2 -3 4 -3 6 -2 7 -3 8 -3 9 2 10 3 12 -2 16 2 18 10
~asem 5 -2 7 5 9 7 14 3 15 -2 16 -3 17 -2
~asge 0 -4 13 5
~ash> 2 10 7 -3 9 2 10 -9
~ashb 0 -2 9 8
~ashe 0 -5 1 -2 2 -5 8 3 11 4 13 18 14 -3 18 -5
~ashi 0 -2 1 3 2 4 9 -3 10 -2 13 6 18 -2
~asin 0 -2 7 4 9 3
~ask> 5 -4 8 4 12 4 14 -3 18 2
~aske 14 2 17 3 18 -3
~asks 14 -4 17 3 18 2
~asle 0 2
~asph 14 7 18 -3
~ass> 1 3 6 -3 7 4 8 2 9 -2 14 -8 16 9
~assa 6 2 16 3 18 -2
~asse 1 -2 2 2 5 -2 9 12 10 -3 11 5 13 -2 15 -3 16 -2 17 2 18 -5
~asst 2 17 9 -2 10 -2 11 7 13 -10 14 -2 18 -5
~ast> 2 -5 5 -5 6 6 7 -4 9 -4 10 3 12 2 13 2 14 -2 15 3 16 -6 17 -2 18 15
~aste 1 -2 2 17 5 -2 7 -5 8 -2 9 9 10 -6 13 -2 16 14 17 -2 18 -15
~asti 2 3 6 -12 10 -3 16 13
~astr 4 2 14 -2 18 2
~astw 5 2 14 -2 18 4
~asza 18 4
~atas 4 2 14 -2 18 2
~atch 7 -2 8 5 9 -2 12 8 15 -3 16 -3 17 11 18 -6
~ate> 6 -2 7 -2 9 7 11 -3 14 -5 15 8 16 3 17 5 18 -5
~ated 0 -12 9 3 11 14 14 4 18 -4
~atem 13 3 18 2
~aten 3 -5 4 2 8 -2 9 6 10 -2 16 4 17 -5 18 7
~ater 5 -2 7 8 9 9 10 -2 11 4 14 -5 15 -2 16 -2 18 -3
~ath> 7 -2 9 9 10 -2 16 3 18 -4
~athe 1 5 3 -3 4 8 10 -2 11 -2 17 -4 18 3
~athr 0 8 6 -3 7 5 10 9 13 -9 14 5 18 -10
~atin 2 -2 7 3 11 14 14 -3 16 3 17 2 18 -8
~atio 0 -4 3 2 14 3 16 -3 18 8
~ator 9 -3 10 -3 11 13 12 7 14 -2 16 -5
~ats> 7 -2 9 -2 11 8 17 15 18 -12
~atsc 7 2 9 4 14 -2 18 -2
~atta 3 -2 4 -4 16 3 17 -3 18 11
~atte 3 -2 4 -2 6 -3 7 -2 8 -2 9 10 10 -3 14 10 15 5 16 -3 17 -2
~atun 18 4
~atur 10 -3 18 5
~atz> 1 -4 2 -2 7 -5 9 16 15 -2 16 17 17 -2 18 -9
~atze 3 -4 13 2 16 3 18 4
~atzt 7 4 9 -2 14 -2 18 4
~aub> 7 -2 9 3 14 -3 15 3 16 3
~aube 4 2 6 2
~aubt 0 -2 1 -4 9 6 14 -2 16 2 18 3
~auch 1 4 5 -2 6 -3 7 4 9 -4 11 5 12 -2 14 -3 15 4 16 4 17 -3
~auen 4 -3 11 2 18 2
~auer 1 2 2 -3 5 3 14 -5 16 2 18 6
~auf> 0 -2 6 -2 10 -2 12 -2 14 -4 16 11
~aufe 3 -2 5 -2 9 -6 12 3 13 -2 14 -2 15 13 17 7 18 -6
~aufg 0 10 6 -3 8 5 9 -2 12 8 13 -6 16 -6 18 -3
~aufs 16 25 18 -16
~auft 7 2 9 10 14 -3 16 4 18 -4
~aufz 4 -2 5 -4 9 -3 10 4 12 15 14 -3 18 -2
~auge 1 12 16 -2 18 -3
~augh 1 15 3 -2 10 -2 14 -4 18 -2
~aum> 1 5 7 -2 9 -4 11 -3 12 -2 14 -2 15 -2 16 11 17 -2 18 3
~aume 15 2 16 4
~aun> 2 -4 9 2 14 8
~aund 13 16 14 -2 18 -7
~aus> 0 5 1 6 5 6 7 2 8 2 11 -2 12 -3 14 -4 16 -7 17 -3 18 -2
~ausc 9 11 10 4 14 -4 15 3 16 2 18 -9
~ause 0 2 5 -2 8 -3 9 2 12 2 14 -2 18 3
~ausg 8 9 10 2 11 3 14 -4 15 14 16 -2 18 -14
~ausl 17 -7 18 10
~auss 10 3 12 3 18 -2
~aust 4 8 6 -2 8 10 9 -2 10 -2 14 6 16 -3 17 -2 18 -8
~aut> 3 -2 4 2 9 2 17 -4 18 2
~auto 1 -3 6 2 9 2 14 -4 18 12
~ave> 1 6 2 -2 6 3 7 -5 8 -2 10 -4 13 4 14 2 15 -2 16 -2 18 8
~avem 6 2 7 -2 9 2 14 5 16 2 18 -5
~aves 16 7 18 -2
~avin 1 2 6 -2 14 2
~avy> 14 8 18 -3
~away 1 -3 2 4 3 2 5 -3 7 -2 8 -2 9 -3 18 10
~awfu 12 2 18 3
~awn> 6 -5 7 -4 9 15 16 -5
~axe> 3 -11 10 7 17 3 18 5
~axes 8 2
~ays> 2 -3 7 -2 9 10 10 3 14 -5 16 -2 17 2
~azar 14 13 16 -3 18 -3
~azie 8 2
~baby 11 3 14 -2 17 12 18 -8
~back 1 -3 5 5 9 8 10 -2 11 -3 13 3 14 -2 15 -2 18 -3
~bad> 1 -2 5 14 6 2 10 -2 14 -3 16 2 18 -6
~bahn 14 7 18 -2
~balc 1 -4 5 8 9 -2 10 -2 11 -2 13 2 14 -7 16 6 18 7
~bald 7 -3 18 6
~balk 6 -5 7 -2 9 -2 12 2 14 6 18 7
~ball 6 -4 14 6 16 -2 18 8
~band 0 3 3 -9 10 7 14 -2 15 -2 18 10
~bang 2 9 5 -2 10 -8 14 -2 17 20 18 -10
~bank 6 -11 9 -4 10 -3 14 40 15 -2 16 -6 18 -6
~bar> 1 -3 4 -4 13 2 16 3 17 8 18 -3
~bari 0 9 3 -2 14 -2 17 6 18 -5
~barn 0 -2 1 3 3 -2 4 -2 6 2 14 -2 16 -2 17 3 18 6
~base 7 5 9 8 14 3 15 -2 16 -3 17 -2
~basi 0 -2 7 4 9 3
~bath 0 7 4 4 6 -3 7 6 9 4 10 6 13 -9 14 4 16 -2 18 -11
~batt 9 20 14 -9 15 7 18 -10
~baum 0 -2 1 2 6 -8 7 -2 9 -4 10 -3 14 9 16 12
~baus 14 8 16 4 18 -7
~bbis 6 -4 16 11 18 -2
~bbit 0 4 4 2 15 3 18 4
~bby> 6 -5 14 5
~beca 9 2 17 2 18 -2
~beck 9 2
~bed> 7 2 15 -2 16 20 18 -11
~bedi 2 2 4 3 5 -3 9 -2 12 2 14 4 18 2
~bedr 1 -3 3 3 8 -2 9 -2 14 3 15 3 16 -2 18 2
~been 1 -2 5 8 6 -2 9 2 12 -2 14 -5 15 7 17 -2 18 -4
~befo 4 -2 5 -5 6 3 9 -4 11 2 16 -4 18 13
~bega 7 4 9 -3 14 3 18 2
~behi 0 3 5 8 9 -2 13 -3 16 3 18 -5
~bei> 0 4 1 -2 3 3 6 -2 7 5 10 -3 13 -2 14 3 15 -2 17 -3
~beim 0 -4 3 -2 4 -3 6 2 10 -2 12 4 14 -2 16 7 18 4
~beit 3 -4 4 3 13 2 14 -5 16 -2 18 8
~beko 0 -3 3 4 9 2 14 -2 18 5
~bel> 2 7 7 -2 9 -2 14 -6 15 -3 16 3 17 12 18 -3
~bell 2 3 6 16 7 -2 10 10 14 -12 15 5 16 -3 17 2 18 -10
~belo 3 17 12 2 14 -2 18 -8
~bels 4 2
~belt 2 18 13 -10 18 -3
~ben> 7 4 9 3 10 -3 11 -2 14 2 16 -2 18 2
~bena 7 -2 17 9 18 -4
~benc 14 7
~bend 1 3 3 -2 5 3 12 -2 14 -3 16 -2 17 4 18 3
~benk 2 -2 5 -4 10 2 11 2 14 -2 18 5
~ber> 5 -2 6 10 9 -3 10 3 11 -2 13 -2 14 -6 15 -2 16 3 17 2
~bera 4 2 7 7 10 -2 14 2 18 -2
~bere 5 3 9 2 14 -3 18 4
~berf 7 -6 9 12 16 -4
~bers 10 -2 14 2 16 -2 18 6
~besc 4 2 6 -2 9 -3 10 -8 11 -2 14 10 15 -2 16 8 17 -2
~best 0 -2 7 2 9 -2 16 2 18 6
~beto 14 4
~betr 5 3 12 2 14 -2 18 3
~bett 14 -2 18 4
~betw 5 16 6 -2 9 -2 14 2 18 -5
~bewe 10 3 14 -2 15 3
~bewo 18 2
~bfal 6 6 18 -2
~bflu 9 6 16 -2 18 -2
~bgeb 1 -3 9 -2 10 -2 13 2 16 -3 18 9
~bgef 6 -2 14 11 18 -4
~bgel 14 -2 15 15 16 3 18 -12
~bges 6 3 7 6 8 -3 14 3 15 -4 16 -2 18 5
~big> 6 10 14 5 16 -3 18 -3
~bike 14 -3 15 20 18 -13
~bile 0 3 7 2
~bill 4 -6 13 3 16 5 18 4
~bin> 1 5 16 -12 18 10
~bins 1 11 18 -4
~birn 10 10 18 -3
~birt 2 3 10 2 12 -3 18 3
~bis> 4 -2 14 -8 16 7 17 5 18 4
~bish 6 -4 9 -2 10 -2 14 6 16 9
~bit> 0 2 7 -2 9 -6 10 7 11 -2 15 3 16 -3 17 -2 18 8
~bitt 0 6 5 -2 6 -3 11 10 12 -3 14 -3 15 3 16 3 17 -2 18 -4
~blac 1 8 2 2 4 -6 10 14 14 5 15 -2 16 -2 17 -2 18 -12
~blau 7 -2 9 11 18 -5
~ble> 5 -2 6 -3 10 9 17 -2 18 4
~blee 4 4 11 5 18 -5
~blei 2 -2 10 3 12 2 14 -4 16 3
~blem 5 -2 12 2 14 9
~bles 2 -4 6 4 10 7 14 -2 18 -2
~blin 10 4 14 10 15 6 16 -2 18 -8
~blis 18 4
~blit 2 39 9 -2 10 -7 13 2 14 -3 15 -2 16 -5 18 -11
~bloc 1 -3 4 -3 10 -2 15 5 16 -2 18 9
~bloo 4 2 14 -2 16 3
~blow 0 11 1 -2 6 4 7 -2 9 -2 14 3 18 -7
~blue 2 3 4 11 10 -3 18 -5
~boar 5 -6 12 -2 17 -3 18 13
~bode 1 5 9 -2 16 3
~body 5 3 6 -5 8 3 9 -2 10 -2 12 -6 15 2 16 9 17 -2
~bohr 17 -4 18 9
~boil 0 2 2 -3 7 -5 9 -4 11 11 16 -2 18 5
~bolt 5 12 6 2 14 12 15 -3 16 -2 18 -12
~bord 7 -3 9 2 14 5
~borr 3 -19 9 2 10 6 15 2 17 2 18 11
~bour 1 -7 5 -2 6 -4 7 2 9 2 10 -2 12 4 14 -3 15 -11 16 6 17 13 18 5
~bout 1 -8 4 2 6 3 8 2 13 2 14 -3 16 -2 18 7
~bove 6 9 7 3 9 -2 14 -4 16 -2 17 7 18 -9
~box> 2 11 10 -8 14 -2 15 21 16 2 18 -14
~boxe 2 2 12 -2 13 2 14 -5 16 -2 18 11
~bran 1 7 6 8 9 -2 10 2 11 -2 12 -2 14 -5 15 2 16 7 18 -10
~brau 6 -2 7 9 9 -7 10 -2 11 9 16 -3 18 3
~brea 1 6 3 17 4 4 5 -4 10 -2 12 3 14 -2 18 -11
~brec 6 -3 11 2 14 2 18 3
~bren 1 11 10 6 11 12 13 -4 14 -2 16 -2 18 -12
~bret 6 -2 10 -2 14 13 16 -2 18 2
~bric 6 12 14 4 18 -6
~brig 14 -4 17 3 18 2
~brin 2 -5 7 6 10 4 11 -2 14 -3 15 -2 18 5
~broa 6 2 7 2 9 -3 18 4
~broc 1 -3 6 8 9 9 10 -3 14 2 16 -6 18 -2
~brok 2 -2 3 -2 4 2 5 4 7 2 8 -4 9 -2 12 -2 14 4 15 -2 16 9 17 -2 18 -2
~brot 2 -3 10 2 15 -2 17 3 18 5
~brow 1 -3 2 4 7 -5 9 6
~bruc 7 -8 8 2 14 4 18 6
~bsei 3 2 17 2
~bsit 18 3
~bst> 16 2
~buck 7 2
~buil 0 9 1 -2 6 -3 7 -3 8 8 9 2 14 -8 16 4 17 5 18 -5
~bula 18 4
~bulb 2 -12 10 18
~bung 9 2 15 -2 18 2
~burn 1 -11 10 17 18 -2
~buro 15 2 18 6
~burs 7 8 9 -4 11 -2 14 2
~bus> 6 8 7 -3 14 -5 16 -2 18 7
~but> 13 12 18 -8
~butt 10 -4 12 7
~buzz 2 2 5 -2 7 3 9 -2 10 -4 14 -2 15 3 16 -3 17 14 18 -2
~bwas 9 8 16 -3
~cabl 2 -7 10 18 14 -2 18 -3
~cage 9 -6 11 -5 18 12
~call 1 2 7 3 9 -2 10 -3 12 4 13 -3 14 6 15 -2 16 -4 17 -2 18 3
~came 1 -8 5 3 6 -3 7 8 9 -2 10 -2 11 2 13 -2 14 6 16 -3 18 2
~can> 1 3 2 6 3 -8 5 3 8 10 9 -4 10 2 12 -2 14 -8 16 -2 18 5
~cann 4 3 14 -2 15 5 18 -3
~cant 1 4 4 -2 5 9 6 -2 7 4 9 -5 10 -3 12 2 14 -5 15 9 16 -2 18 -6
~car> 1 3 4 2 6 -3 7 4 9 -6 10 11 11 -2 14 3 15 5 17 5 18 -16
~card 10 5 13 13 14 -2 18 -9
~care 3 11 14 -3 18 -3
~carp 14 2 16 2 17 2 18 -2
~cars 1 -2 3 4 4 -2 5 -2 7 -2 12 2 14 -2 18 7
~case 14 2 18 7
~cat> 18 8
~catc 9 2
~caug 1 18 6 2 14 -2 16 -4 18 -7
~caus 9 2 17 2 18 -2
~ced> 7 3 8 4 9 -2 13 8 14 -3 18 -5
~ceil 0 -2 2 3 6 10 7 5 9 -4 10 -2 11 -2 14 6 15 -2 16 -3 18 -6
~cel> 6 -3 9 -2 15 17 16 -3
~cell 1 -5 4 5 5 5 6 -2 7 -3 8 -2 9 -5 10 2 14 -2 17 -2 18 11
~ces> 7 2 14 -5 16 5
~chac 1 3 7 3 8 -3 9 -3 14 5 16 -2
~chad 1 -2 9 -2 14 16 16 -3
~chaf 18 5
~chal 2 8 10 6 14 -2 18 -7
~chan 0 -3 7 3 9 -2 15 11 16 -2 18 -2
~chau 14 7 16 -2 18 -2
~chba 0 5 3 -3 4 -5 9 12 10 -2 13 2 14 -9 17 10 18 -5
~chbo 1 6
~che> 5 -3 7 9 9 -8 10 4 12 -4 14 -3 16 -3 17 5 18 5
~chec 1 -4 7 -3 9 2 14 -2 16 5 18 2
~ched 0 2 12 11 16 -2 18 -4
~chei 2 2 4 2 6 4 8 4 9 -2 10 -4 13 2 14 -7 15 -2 16 -5 18 11
~chen 3 -2 7 2 9 5 11 -2 12 -3 13 -2 14 3 15 -2 16 -2 17 -4 18 8
~cher 1 -2 7 -5 10 4 14 -2 15 10
~ches 6 9 14 -11 16 15 18 -7
~chge 6 2 10 4 14 4 18 -4
~chie 9 -2 14 6 16 -2 18 4
~chil 1 -3 5 -2 6 2 8 -2 15 2 16 8 18 -2
~chim 6 5 14 4 18 -4
~chin 0 -2 1 2 2 4 9 -3 13 21 14 -2 16 -2 17 -2 18 -10
~chir 1 4 15 2
~chla 2 2 3 -2 4 -2 6 -2 8 3 14 5 15 -2 16 -2 17 16 18 -9
~chle 0 2 7 -3 9 6 13 6 18 -5
~chli 8 3 9 -2 13 2 14 8 15 -2 16 -2 17 -2 18 4
~chlo 2 -2 5 -2 7 -3 8 5 9 3 14 -7 15 9 16 -2 18 3
~chlu 7 -8 8 14 9 4 10 -2 14 -5 15 7 16 -2
~chma 10 4 13 6 17 -2 18 -5
~chme 1 2 14 -2 15 9 16 -2 18 -3
~chne 1 2 10 -2 13 2 14 -3 16 5 18 4
~chni 14 8 16 5 18 -7
~chnu 6 -3 10 -2 11 2 14 5
~chon 1 -2 5 -2 7 4 9 -4 12 3 18 5
~choo 9 2 16 6
~chor 14 -2 16 2 18 5
~chos 0 11 12 3 18 -6
~chpa 14 2 18 2
~chra 9 -3 13 5 14 -2 16 7 18 3
~chst 3 2 9 -3 14 -2 16 -2 17 3 18 3
~cht> 2 -2 7 2 9 6 11 6 13 4 14 -4 18 -11
~chte 0 -2 1 3 5 -4 6 -2 10 -3 12 2 14 -2 18 9
~chti 3 2 14 4 16 -4 18 2
~chts 0 -3 9 -3 10 -2 11 -2 13 4 14 3 15 -2 16 -3 17 17
~chtu 5 3 7 -8 9 8 10 3 14 -2 18 2
~chul 5 3 14 -2 18 6
~chus 3 4 9 3 16 -2 18 -2
~chut 16 4
~chwa 1 10 14 10 16 -2 18 -7
~chwe 7 -3 8 -7 9 2 14 14 16 -2
~chwi 0 9 14 -2 16 -3
~cian 9 2 10 -5 18 7
~cide 14 2 18 3
~cil> 18 4
~cist 7 3
~ckdo 10 4
~cke> 3 3 6 9 7 -2 9 -3 14 4 16 5 18 -7
~cked 0 -2 5 7 9 4 10 -2 11 -2 15 14 16 -4 18 -13
~ckel 6 -5 9 28 10 -3 14 10 15 -3 16 -3 17 -2 18 -15
~cken 2 4 6 7 7 2 9 -5 14 -3 16 2 18 -4
~cker 5 -5 10 2 11 3 12 8 14 7 16 -4 18 -6
~cket 1 -2 2 2 10 10 14 -2 16 -2 18 -2
~ckie 14 5
~ckin 3 2 14 5 15 -2 18 3
~ckle 10 -2 15 9 18 -3
~ckli 1 4 2 -4 15 3
~ckru 2 -2 11 -2 15 2 18 7
~cks> 3 -9 6 8 17 -2 18 12
~ckt> 2 2 3 -4 5 -2 6 -3 9 -3 10 2 12 2 13 3 16 3 17 19 18 -12
~ckve 7 4 9 2 16 -2
~ckwu 10 3 14 -2 18 4
~cle> 6 2 14 -2 18 3
~clea 0 2 1 -2 4 2 7 -3 9 8 14 -3 16 -2 17 2 18 3
~clis 4 10 6 -4 14 2 18 -2
~clos 0 -2 8 -3 14 -2 17 5 18 2
~code 8 -5 11 3 18 5
~cold 2 -2 5 7 7 -2 8 -3 9 4 11 8 18 -8
~coll 1 2 6 3 7 2 14 -3 16 -2 18 4
~com> 2 3 10 -2 15 4 16 -2 18 -2
~come 1 2 4 -2 5 -2 7 7 8 -2 9 -3 10 4 12 2 14 -3 16 4 17 -2
~comi 1 5 7 6 9 -5 15 -2 16 2 18 -2
~comm 12 2 18 8
~comp 2 -3 14 -2 15 -2 17 3 18 5
~conc 6 -8 14 6 16 7
~cond 3 -4 6 2 9 -3 13 2 14 -5 17 -2 18 12
~conn 7 -4 18 5
~cont 17 2
~cony 1 -4 5 8 9 -2 10 -2 11 -2 13 2 14 -7 16 6 18 7
~cook 0 9 13 2 16 7 17 -5 18 -4
~coot 11 -3 18 6
~corn 3 -3 6 -3 9 2 10 2 14 3 17 -2 18 5
~corr 1 5 3 -2 9 -3 17 9 18 -4
~cost 1 -2 18 4
~coul 2 -3 3 -6 4 -2 5 -4 8 -2 10 6 12 -5 14 15 15 2 16 -5 17 -2 18 8
~coun 18 8
~coup 18 7
~cove 1 -2 2 10 9 -3 14 6 16 -2 18 -3
~crac 0 -2 1 2 2 -3 6 3 9 2 10 -3 14 8 15 8 16 -3 18 -7
~crea 4 6 5 5 6 8 10 -2 12 -4 16 -2 18 -7
~cred 6 3 18 3
~cret 6 -8 14 6 16 7
~crew 6 9 14 -4
~cris 18 4
~cros 2 -5 9 -4 10 20 14 -2 18 -4
~crum 14 6 18 -3
~cted 6 2 14 -2 18 2
~ctio 2 7 3 -6 6 -3 7 -3 10 3 12 3 18 2
~ctly 18 7
~ctor 15 8 18 -5
~ctri 10 4 14 -2 16 3 18 2
~cts> 1 2 3 -2 6 2 7 5 9 -3 14 -4 16 -3 18 8
~cupb 5 -4 12 3 14 -2 17 -3 18 7
~curr 1 -3 4 3 8 3 14 -2 16 3 18 -2
~curt 1 17 14 7 16 -2 18 -10
~cut> 1 -2 4 2 10 6 14 5 18 -3
~cycl 4 10 6 -4 14 2 18 -2
~dach 1 10 6 11 14 -8 16 -3 18 -3
~dame 3 -2 6 3 8 -2 14 2 16 -2 18 3
~damn 1 6 12 2 14 -2 16 -3 17 -3 18 6
~dang 6 10 16 -2 18 -4
~dank 1 4 5 -4 9 -2 12 2 13 2 14 -4 16 -3 18 14
~dann 14 -2 18 8
~dara 6 4 14 -2 18 4
~dark 2 -7 10 13 18 -2
~das> 2 -2 3 -2 6 2 10 -2 12 -2 14 -2 16 3 18 4
~dass 9 -2 18 4
~date 3 -2 9 5 11 -2 14 -2 15 15 17 -4 18 -8
~daue 1 2 2 -3 5 3 14 -4 16 2 18 6
~daug 3 -2 9 2 14 -3 16 4 17 2 18 4
~day> 0 -3 1 -9 9 -2 10 9 11 -2 14 -4 15 -3 16 -3 17 2 18 16
~days 0 2 9 4 14 -3 18 -2
~ddle 0 -2 5 14 7 -2 14 -4 16 12 18 -12
~ddre 7 4 9 -2 18 4
~dead 3 -2 4 -2 6 15 14 -7 15 2 16 2 18 -4
~deci 14 2 18 3
~deck 6 2 7 -5 9 9 10 5 14 5 15 -2 16 9 17 -2 18 -14
~ded> 2 -3 4 2 7 4 8 7 9 5 15 -6 16 -6 17 2
~deep 14 5
~defe 8 -2 9 -2 10 18 12 -2 14 -10 15 4 16 3 18 -5
~delt 7 6 9 -5
~dem> 0 -2 1 2 2 -2 3 -2 5 6 7 -2 9 3 10 -2 16 4 17 -3
~demn 6 2
~den> 0 -2 7 -2 10 -2 14 7 16 3 17 3
~dent 4 4 9 -2 14 -3 16 3 18 2
~der> 2 3 5 -2 6 2 14 5 15 -2 16 2 18 -5
~dere 3 -3 7 2 9 -3 14 10 16 -3 18 3
~dern 13 3 14 -2 18 3
~ders 0 10 6 -5 7 -2 9 -2 10 -2 12 2 14 -4 15 -2 16 5 17 5
~dert 13 6 18 2
~derw 12 3 16 -3 17 2 18 6
~derz 14 2 18 -2
~des> 11 2 14 2 18 2
~det> 7 -2 9 4 11 16 13 2 14 -4 18 -10
~dete 6 -2 13 2 14 -7 15 7 18 3
~dewa 6 -4 7 -5 9 10 16 10 18 -6
~dge> 1 2 6 -3 9 -3 11 -2 13 6 14 11 16 4 18 -8
~dges 0 11 12 3 18 -6
~diat 9 -3 11 15 14 -3 16 -4 18 -2
~dich 9 13 14 -6 16 -3
~die> 0 -2 3 -2 4 -2 6 2 7 2 9 -3 10 2 14 3 16 -4 18 2
~dien 2 2 4 3 5 -3 9 -2 12 2 14 4 18 2
~dier 1 -4 4 2 8 2 18 5
~dig> 6 -3 7 -3 9 -4 16 4 17 10 18 3
~dige 0 2 5 -5 18 6
~digt 9 -2 14 18 16 -3 18 -6
~ding 0 2 1 2 4 8 5 -3 6 7 7 2 8 5 9 -2 12 5 14 -13 15 -3 16 -5 17 -3 18 3
~dire 0 -2 1 3 5 2 14 -4 16 -2 18 8
~dirt 0 2 13 4 14 9 16 -5 18 -4
~disa 9 -2 15 18 18 -6
~dish 6 3 10 -2 13 8 14 -3
~disp 2 -4 4 -2 12 6 13 9 18 -2
~dit> 6 3 18 3
~dium 1 -3 13 2 14 -5 18 11
~dle> 0 -2 1 2 2 -2 5 8 7 -2 14 -7 16 11 18 -5
~dlic 1 5 12 4 15 -2 17 5 18 -4
~dlor 3 -2 6 -3 9 3 16 3
~dlun 18 2
~dly> 1 4 3 -2 5 3 8 -4 16 -3 17 5
~dnes 18 5
~dnis 3 3 10 -2 14 -2 18 3
~does 0 -2 1 2 2 -3 4 4 5 -3 7 -2 9 2 10 11 11 -2 12 5 13 7 14 -7 18 -5
~dog> 5 3 7 6 9 -2 14 -3 16 2 17 9 18 -8
~done 1 2 5 5 10 -2 12 -3 14 -3 15 -2 16 -2 18 9
~dont 1 3 6 -2 8 -4 14 -2 16 -2 17 4 18 5
~door 5 4 9 -3 10 -3 11 -2 14 14 16 -5 17 3 18 -7
~dor> 1 5 3 -2 9 -3 17 9 18 -4
~dort 4 2 5 -2 6 -2 7 -2 16 2 18 8
~dose 4 3 10 4 16 -2 18 -2
~dow> 5 -2 6 6 16 2 18 -3
~down 2 5 5 -3 7 3 10 -5 12 5 16 -3 17 -2
~drah 2 -3 14 4
~drai 7 -3 13 4 14 5 16 3 18 -3
~dran 2 3 14 -2 15 -6 18 10
~dreh 0 13 11 7 13 -7 15 6 16 -2 18 -9
~drei 1 2 2 -3 5 3 14 -2 16 -2 17 2 18 3
~dren 1 -3 6 6 8 -2 9 3 14 -3 16 2 17 -2 18 3
~dres 7 4 9 -2 18 4
~dril 3 -8 9 3 14 -2 15 2 17 3 18 10
~drin 1 -2 5 -4 7 -3 9 7 10 -2 11 12 12 2 16 -2 17 -2 18 -2
~drip 9 10 11 2 14 -2 18 -5
~drit 0 -5 1 3 13 5 18 -2
~driv 6 -2 14 12 15 -2 16 -2 17 2
~droh 3 4 9 -2 16 -2 18 2
~droo 1 -3 3 4 8 -2 14 5 15 2 18 -5
~drop 4 2 6 4 7 -3 9 3 11 2 14 -7 16 -3 18 5
~druc 3 2 7 9 9 -12 10 3 14 -2 16 -2 17 2 18 2
~dry> 13 16 18 -6
~drye 2 -4 13 9 18 -2
~dste 7 -3 9 2 14 5
~dump 7 4 9 -2 14 -3 16 3
~dung 0 -4 13 9 14 -2 18 4
~dunk 3 -3 7 -2 10 26 14 -3 18 -10
~durc 6 3 7 -2 9 -3 10 2 13 -2 16 -2 17 6 18 3
~duri 14 4 16 -2 17 -8 18 8
~dusc 7 2
~dvan 3 -2 14 2 18 3
~dweg 6 5 7 -4 9 8 14 -7
~dwer 11 3 15 -2 18 3
~each 0 3 5 13 7 2 8 3 14 -3 16 -3 18 -9
~ead> 0 6 2 3 3 -2 4 -2 6 10 7 -7 9 10 12 3 14 -7 16 -5 18 -5
~eadi 1 3 7 4 9 -3
~eady 5 2 7 3 9 -4 12 -2 14 5
~eagi 9 -2 10 7
~eak> 3 2 7 5 9 17 14 3 18 -14
~eaki 2 4 3 13 5 -3 6 6 7 -5 9 2 10 -3 11 3 12 2 14 -5 18 -8
~eaks 9 -5 10 -2 13 4 14 12 15 6 18 -5
~eall 2 2 6 -2 18 5
~eam> 6 2 7 3 9 -2 14 -2
~eami 4 7 5 6 7 6 12 -3 14 -2 16 -2 18 -7
~ean> 0 2 16 2
~eane 4 2
~eani 1 -2 6 4 14 7 16 -3
~eapo 3 -10 4 2 6 -3 16 3 18 11
~ear> 5 5 6 -2 9 -2 10 -2 11 4 12 -4 14 5 15 2 18 -6
~eari 7 -4 9 10 15 18 16 -7 18 -12
~earl 1 -3 4 -4 8 2 9 2 16 5 18 9
~ears 3 -2 7 -3 9 -4 16 3 17 -2 18 9
~eart 4 -6 9 3 16 3 18 4
~ease 2 -4 4 -3 6 -2 7 -3 8 -3 9 4 10 3 12 -2 16 2 18 11
~eat> 9 4 11 -3 13 4 14 -2
~eate 0 -8 3 -4 9 5 11 10 14 -2 16 3 17 -3 18 2
~eath 1 6 3 -3 4 5 7 -2 9 3 14 -2 17 -3 18 4
~eati 2 -2 11 15 14 -2 17 2 18 -6
~eave 16 7 18 -2
~eavy 14 8 18 -3
~ebel 4 2
~eben 3 -2 5 -3 6 -2 8 -2 10 -3 14 3 17 2 18 8
~ebli 9 3 18 -3
~ebod 4 2 6 -5 9 -2 10 -2 12 -6 14 2 15 4 16 10 17 -2
~ebra 10 5 18 -2
~ebro 1 -3 9 10 10 -3 14 4 16 -6 18 2
~ebse 3 2 17 2
~ebsi 18 3
~ecau 9 2 17 2 18 -2
~eces 14 -5 16 8
~echn 6 -3 10 -2 11 2 14 5
~echt 0 4 7 -4 9 7 10 -2 13 3 14 -5
~ecid 14 2 18 3
~eck> 0 2 1 -4 7 -5 14 2 15 -2 16 5 18 3
~eckd 10 4
~ecke 2 2 6 5 7 -5 9 8 10 -3 14 4 16 5 18 -9
~eckt 3 -4 5 -2 6 -2 12 2 14 -4 16 6 17 9 18 -4
~eckv 7 4 9 2 16 -2
~ecom 12 2 18 4
~econ 3 -4 9 -3 13 2 14 -6 17 -2 18 13
~ect> 14 -2 18 9
~ecte 6 2 14 -2 18 2
~ecti 2 -3 7 -4 10 9 12 2
~ecto 15 8 18 -4
~ectr 10 4 14 -2 16 3 18 2
~ects 1 2 3 -2 6 2 7 5 9 -3 14 -4 16 -3 18 8
~eded 4 3 8 11 14 -2 15 -6 18 -2
~eden 18 7
~eder 1 -3 5 -2 6 -2 8 12 9 -2 12 2 14 -4 15 -2 18 7
~edge 1 2 6 -3 14 10 15 16 16 3 18 -17
~edie 2 2 4 3 5 -3 9 -2 12 2 14 4 18 2
~edin 4 4 11 3 18 -4
~edit 6 3 18 3
~edne 18 5
~edro 1 -3 3 3 8 -2 9 -2 14 3 15 3 16 -2 18 2
~eds> 2 -2 7 -6 9 23 10 -2 11 -2 14 11 15 3 17 -2 18 -17
~eed> 2 -2 5 -3 9 -2 10 5 11 3 13 -3 14 -3 16 3 17 -2 18 8
~eede 4 3 8 11 14 -2 15 -6 18 -2
~eedi 4 4 11 3 18 -4
~eeds 2 -2 7 -4 9 21 10 -2 11 -2 14 12 15 3 17 -2 18 -17
~eehr 3 -2 6 3 8 -2 14 3 18 3
~eek> 9 3 18 2
~eeke 6 2 9 -2 16 -2 17 5
~eeks 9 3 16 4 18 -2
~eems 7 6 9 -2 14 -2 16 2
~een> 1 -2 5 13 6 -2 12 -2 14 -4 15 5 17 -3 18 -2
~eep> 5 -4 9 -4 11 -5 14 -4 15 11 18 8
~eeps 1 -3 5 -4 9 3 10 -8 11 13 13 2 14 11 15 -2 17 -8
~eer> 12 3
~eere 1 3 15 -2 16 6 18 -2
~ees> 3 -3 6 2 14 -3 18 6
~eet> 0 6 6 3 7 2 8 7 9 -3 14 -4 15 -4 16 -3
~eeti 9 -2 11 2 18 6
~efah 1 -2 4 2 6 5 14 7 16 -3 18 -3
~efal 4 3 6 -10 9 -2 14 4 16 -3 18 11
~efek 8 -2 9 -2 10 18 12 -2 14 -10 15 4 16 3 18 -5
~efga 7 15 9 -2 18 -7
~efor 4 -2 5 -5 6 3 9 -4 11 2 16 -4 18 13
~eft> 0 8 1 -8 3 -3 4 -2 5 -2 6 -4 10 9 12 -3 13 -5 14 -6 16 10 17 -4 18 13
~efun 2 2 3 -6 6 2 7 -2 15 9 16 -3 17 -4 18 6
~egan 7 3 9 -4 13 2 14 2 18 6
~egar 5 -4 14 5
~ege> 2 2 7 3 9 -2 13 -2
~egel 5 -6 6 19 12 9 14 -5 16 -2 18 -8
~egen 1 -3 6 8 7 -4 8 -2 9 8 10 -3 12 3 13 -5 14 -8 16 16 17 3 18 -9
~egie 5 2 15 -3 18 5
~egne 6 10 9 3 14 -2 18 -6
~egri 3 2 4 -2 18 2
~egt> 3 -2 4 -3 7 -2 9 -3 14 5 16 15 17 -2 18 -4
~ehan 7 3 12 11 16 -3 18 -3
~ehe> 1 2 6 -3 7 -2 9 2 18 3
~ehen 9 -2 11 4 14 -3 15 -2 16 -2 18 5
~ehin 0 3 5 8 9 -2 13 -3 16 3 18 -5
~ehle 13 6 14 7
~ehlt 10 -2 14 2 15 3 16 3 18 -4
~ehme 16 -2 18 8
~ehn> 7 5 9 -2
~ehor 16 -3 18 4
~ehr> 3 -2 5 -2 6 -6 7 11 8 -2 9 -2 10 -5 12 3 13 3 14 -5 15 -2 16 2 18 11
~ehre 6 12 14 -6 18 -3
~ehrf 9 2 14 -2
~ehrt 3 -2 6 2 8 -2 14 2 18 3
~ehru 9 2 15 -2 18 2
~eht> 0 -3 1 7 2 -2 10 -4 11 -3 12 3 13 2 14 -3 15 2 16 7 18 -5
~ehwe 4 -2 7 -2 8 -2 9 2 14 12 16 -3 18 -2
~eibe 6 3 8 5 13 2 14 -7 16 -4 18 5
~eibt 2 -2 10 3 12 2 14 -4 16 3
~eich 5 3 6 -3 12 -3 16 -3 18 7
~eid> 1 2 2 2 4 3 7 2 10 -4 16 -2 18 3
~eide 4 -2 6 -2 10 8 11 -2 12 -3 14 5 15 -2 16 4 17 -2
~eier 3 2 7 2 9 -3 12 -3 16 -2 18 4
~eife 14 -2 15 3
~eift 0 3 3 9 11 3 12 -2 17 -3 18 -7
~eige 5 -6 7 6 12 6 14 -2 16 3 18 -5
~eigh 1 -6 5 -2 6 -4 7 2 10 -2 12 3 14 -4 15 -10 16 5 17 12 18 9
~eigt 1 10 6 6 11 5 13 4 14 -9 16 -2 18 -5
~eil> 5 -2 14 -2 16 2 18 4
~eili 0 -2 2 3 6 10 7 5 9 -4 10 -2 11 -2 14 6 15 -2 16 -3 18 -6
~eilt 18 2
~eim> 0 -5 2 2 3 -2 4 -2 6 2 12 2 13 4 18 4
~eime 9 -2 10 -2 12 2 13 -6 14 -2 16 19 18 -3
~ein> 0 2 4 -2 5 -3 6 3 7 -2 9 2 10 -5 11 2 14 2 16 3 18 3
~einb 4 -3 8 3 11 2
~eine 1 -2 2 3 3 5 6 -7 7 -4 8 4 10 4 11 -2 14 5 16 -2 17 -2
~einf 7 -2 9 7 10 -2 14 -5 15 -2 18 9
~eing 8 -2 9 -2 14 3 15 -2 18 6
~eini 6 -2 9 2 12 -3 18 2
~eink 0 2 9 -2 14 -2 16 23 18 -12
~einm 1 -4 9 2 18 8
~eins 2 10 6 4 10 -6 18 -3
~eis> 2 -2 5 -4 10 3 18 4
~eise 7 6 14 -2 18 -4
~eiss 1 8 6 6 9 -2 10 -2 14 -6 15 -2
~eist 13 4 14 -2
~eit> 6 -2 9 4 11 -2 12 3 14 -6 15 -2 16 18 18 -7
~eite 7 2 14 -7 16 -3 18 12
~eitp 1 2 7 3 14 -3 18 5
~eits 3 -3 13 2 14 -2 18 5
~eitu 0 4 1 2 3 -2 9 4 17 -4 18 -3
~eizk 1 3 11 3 18 -2
~eizu 11 16 18 -9
~eken 6 2 9 -2 16 -2 17 5
~ekle 5 5 14 3 18 -3
~ekom 0 -3 3 3 6 7 14 -5 18 2
~eks> 9 3 16 4 18 -2
~ekt> 0 -2 1 3 5 2 9 -2 10 17 12 -2 14 -11 15 4 16 -2 18 -2
~elac 3 -3 6 2 14 -2 18 5
~elan 6 8 9 2 14 6 15 -2 16 -2 18 -5
~elbe 0 3 1 -3 7 -2 9 -4 14 4 16 3 18 3
~elco 16 2 18 2
~elde 0 2 1 3 6 -2 14 -8 15 6 16 -2 18 3
~ele> 3 -11 8 2 14 -5 16 -2 17 -3 18 19
~elec 10 4 14 -2 16 3 18 2
~elen 1 5 5 -4 12 4 14 -2 16 -2
~elev 5 2 10 -3 12 11 18 -4
~elf> 15 19 18 -13
~elig 0 6
~ell> 0 5 6 -2 7 -2 10 7 14 -6 16 2 17 -2 18 2
~ella 1 -4 4 5 6 -2 7 -3 8 -2 9 -5 10 2 12 8 14 -3 16 2 18 3
~elle 0 3 3 -3 7 9 9 -4 10 4 11 -2 12 2 14 7 15 -2 16 -2 17 -3 18 -3
~elli 4 11 6 2 9 11 14 -5 18 -10
~ello 0 11 1 -2 5 -2 7 -2 9 -2 12 3
~ells 0 -2 9 -2 10 -2 11 3 13 2 16 9 18 -5
~ellt 9 2 14 -2 16 -2 17 4 18 3
~eln> 6 -4 10 5 14 11 16 -3 18 -4
~elow 3 17 12 2 14 -2 18 -8
~elp> 1 -3 4 4 5 -2 10 2 16 -2 17 2
~elpl 6 3 9 3 14 -3 16 3
~els> 0 2 1 -2 4 2 6 5 7 4 9 -4 14 -6 15 16 18 -11
~elt> 0 2 2 11 9 10 10 -2 13 -4 15 -2 16 -4 17 5 18 -14
~ely> 12 2 14 -2 18 4
~eman 3 4 5 2 6 -2 11 -2 13 -4 18 6
~embe 6 -2 14 -2 16 4 18 4
~embl 14 3 18 3
~emel 6 -2 9 2 13 2 14 -8 18 8
~emem 2 2 6 -2 18 5
~emen 1 -4 2 -2 7 3 9 6 12 2 13 2 14 5 15 -2 17 -2
~emmt 7 -2 9 3 13 3 14 17 16 -3 18 -8
~emne 6 2
~empf 6 2 9 -2 10 22 14 -4 16 -2 18 -11
~empt 5 -4 9 7 12 3 18 -3
~ems> 7 6 9 -2 14 -2 16 2
~emut 2 2 4 3 5 -2 14 2 18 2
~enab 9 8 11 2 14 -3 18 -3
~enan 7 -2 17 9 18 -4
~enau 14 -4 18 7
~ence 1 2 6 -2 14 13 18 -7
~ench 14 7
~ency 18 3
~end> 1 2 2 -2 4 -2 7 -2 9 -3 10 -2 11 12 14 -4 16 -4 18 7
~ende 6 7 16 -6 17 2
~endl 5 4 12 3 16 -2 17 6 18 -4
~ends 3 -2 17 6
~ened 3 -2 5 -4 12 3 14 -5 18 12
~enen 0 12 16 -7 17 2
~ener 9 4 13 2 14 -9 18 7
~enev 0 2 1 -2 2 5 15 4 18 -3
~enge 14 -2 16 2 18 4
~enha 1 8 6 -3 8 -2 9 -2 14 -2 16 5 18 3
~enin 5 2 6 2 7 5 14 -3 16 -3 17 2 18 -5
~enke 5 2 15 -4 18 5
~enko 2 -2 5 -4 10 2 11 2 14 -2 18 5
~enkt 6 11 9 -3 14 3 16 -2 18 -4
~enla 2 4 7 -3 14 -2 17 11 18 -5
~enn> 0 2 1 -4 2 9 7 -2 10 -2 18 3
~enne 11 19 16 -2 18 -11
~ennt 1 11 10 6 13 -3 18 -4
~ennz 14 -2 15 3
~enou 7 2
~enra 6 -2 13 2 14 -8 16 6 18 5
~ens> 1 -2 3 -2 4 -2 9 2 13 2 17 -5 18 12
~enst 6 2 14 -3 16 9 18 -4
~ent> 1 5 2 3 3 -4 5 -2 7 2 10 -2 14 3 15 -3 16 -3 17 -2 18 5
~enti 3 -2 4 2 7 7 9 -2
~entl 5 9 9 2 11 2 12 -5 14 -2 18 -4
~entr 4 -2 6 7 8 -5 9 -2 10 -2 14 9 15 2 16 4 17 -2
~ents 18 6
~enun 12 2 14 2
~eone 4 -2 5 -3 8 -2 9 -3 11 -2 12 3 14 6 15 7
~eopl 1 -2 4 -2 5 -2 10 -2 12 3 14 2 16 2 17 2
~epai 9 4 14 4 18 -4
~epar 1 -4 9 3 18 3
~epfl 6 2 14 -3 18 4
~epla 2 -2 7 7 9 7 16 -2 18 -5
~eply 8 -2 9 -2 14 5 16 -2 18 6
~epor 5 2 9 -3 12 -2 14 5
~eppe 1 5 6 3 7 3 9 -4 14 -5 16 3 17 -2 18 3
~eps> 1 -3 5 -4 6 -3 9 3 10 -8 11 13 13 2 14 12 17 -7
~ept> 0 2 13 4 16 3 18 -2
~epte 9 2 16 6
~erad 18 5
~eral 7 9 14 5 18 -6
~eran 7 -8 9 5 13 5 14 -5 15 -2 18 10
~erat 3 3 4 2 9 -2 10 -2 14 14 16 -2 18 -6
~erau 7 2 8 10 9 -4 14 -2 15 -3 16 6 18 -6
~erbo 2 2 14 -3 15 14 18 -7
~erbr 18 2
~erbs 16 2
~erco 2 3 10 -2 15 4 16 -2 18 -2
~erd> 0 8 1 -3 2 19 11 -2 13 -8 16 -2 18 -6
~erde 7 -2 9 7 14 13 16 8 17 10 18 -27
~erdg 0 10 12 3 18 -6
~erdo 4 6
~erdr 15 7 18 -4
~ere> 0 3 5 3 6 3 9 3 10 -6 14 -7 15 -2 16 5 17 -2 18 4
~ered 5 2 7 2 9 -3 10 -2 14 -2 18 7
~erei 0 2 5 2 9 2 12 -2 13 2 14 -4 16 -2 18 5
~erem 6 3 16 -3 18 4
~eren 1 2 3 -2 6 4 9 -4 14 3 15 -3 18 6
~eres 0 -2 1 3 5 8 9 -4 12 -5 14 2 16 9 18 -4
~erfa 7 7 9 -2 13 3
~erfl 7 -10 9 8 14 4 16 2
~erga 0 3 14 -3 18 2
~erge 5 -5 10 4 12 -9 18 10
~erha 5 -4 7 4 9 -5 12 4
~erig 0 3 10 2 16 -3 18 2
~erin 16 -2 17 7 18 -3
~eris 2 4 7 3 8 10 9 -4 10 -3 14 -3 15 -3 18 -2
~erke 11 3 14 3 15 -2 18 2
~erla 0 -2 1 -4 7 2 9 3 18 5
~erle 3 4 4 -4 14 6 18 2
~erly 5 2 8 -5 14 4
~erme 0 3 11 7 18 -4
~ermi 3 -4 6 -2 9 4 12 -2 14 -3 16 7 17 -2 18 10
~ern> 0 5 11 -2 12 -2 14 -5 15 -3 17 -3 18 11
~erne 2 -5 10 8 14 -2 16 -2 18 3
~ernm 8 2 14 -2
~erou 10 2 14 4 16 3 18 -4
~err> 12 -2 13 3 14 -4 18 6
~erra 1 -10 6 -4 14 4 15 7 16 -3 18 10
~erre 3 -2 6 2 12 -2 15 5 16 -3 18 2
~ers> 0 7 1 -7 2 -3 3 -2 6 -4 7 -2 8 2 11 -2 14 3 16 -3 17 7 18 4
~ersa 1 2 2 -3 5 3 14 -2 16 -2 18 4
~ersc 9 2 14 3
~ersi 1 -3 7 -4 9 -2 14 -2 18 15
~erso 4 4 5 2 12 -2
~ersp 18 4
~erst 0 -4 2 -2 3 2 6 7 7 -2 9 8 10 -3 13 3 16 -2 17 -2
~ert> 1 7 2 7 6 -4 7 -2 9 -2 12 2 13 2 14 2 16 6 18 -14
~erta 3 2 5 2 7 2 9 -3 12 -3 14 2 16 -2 17 -4 18 6
~erte 1 2 2 -2 5 3 14 -2 16 -2 18 6
~erti 5 5 9 -3 18 4
~ertr 0 -3 16 -2 18 9
~ertu 8 -6 13 3 14 8 18 -2
~eruc 0 -6 1 2 13 5 14 -3 16 -4 17 14 18 -2
~eruf 18 3
~erum 3 2 5 2 9 -2 15 -2 16 19 18 -9
~erun 1 -2 7 7 9 -4 10 3 15 -3 16 -2 17 -2 18 8
~erur 18 2
~erve 4 -3 18 6
~ervi 8 -2 11 3 12 4 14 3
~erwa 12 2 16 -5 17 4 18 8
~erwe 1 3 9 2 14 -3 15 -2 16 4
~ery> 1 -2 3 -3 6 2 10 -3 11 -3 12 2 13 5 14 -2 17 12 18 -4
~eryb 1 3 5 5 11 2 12 -3 18 3
~eryo 3 -2 12 2 18 7
~eryt 1 10 2 -3 4 -6 7 -2 18 4
~eryw 0 -2 4 2 16 10 18 -4
~erze 0 13 4 2 16 -7 18 -3
~erzi 4 2 14 2 18 -3
~erzl 10 3 14 -2 18 4
~esch 0 4 1 3 3 6 5 -3 6 -4 10 -5 11 -2 14 6 15 -5 16 4 17 -5 18 3
~esda 18 8
~ese> 6 -9 7 -4 9 6 14 8 16 18 18 -12
~eseh 0 -2 13 2 18 7
~esen 6 10 9 -3 18 -4
~esh> 9 -6 11 -5 18 12
~esid 3 5 18 -2
~esnt 1 -2 2 -2 5 -3 8 5 9 2 10 -3 11 -4 12 7 13 19 14 -5 15 3 16 -2 17 -2 18 -11
~espa 12 3 18 3
~espo 4 14 10 -3 13 3 14 -2 16 -2
~espr 7 3 12 4 14 -2
~ess> 4 2 7 3 9 -3 14 -2 16 3
~essa 7 5 18 3
~esse 3 6 5 -5 8 5 10 2 11 -2 12 -6 14 -3 15 7 16 -3 18 2
~esst 7 -2 8 -4 9 4 13 2 14 8 15 -2 17 -2
~essu 3 -2 9 6 11 2 18 -2
~est> 5 -2 10 5 13 -7 14 -3 15 2 16 3 18 3
~este 7 4 13 -2 14 -4 16 2 18 8
~estn 11 2 18 2
~esto 6 5 8 -4 14 -3 16 -2 17 10
~estr 1 -4 9 -2 10 -2 14 20 15 -2 16 13 18 -14
~ests 1 -13 14 -4 16 2 17 6 18 14
~estu 2 -2 4 5 6 3 10 2 14 -5 16 -2 18 2
~etan 7 2 14 7
~etbe 18 2
~ete> 3 4 6 -8 14 10 16 6 18 -6
~etec 15 8 18 -4
~eter 0 7 2 -3 9 4 10 3 16 -2 18 -2
~ethi 0 3 5 -2 6 -3 8 -2 10 -3 11 -2 12 2 13 -3 14 -4 15 -2 16 4 17 12 18 4
~etin 9 -2 11 2 18 6
~eton 14 4
~etri 5 3 12 2 14 -2 18 3
~ets> 5 -4 7 -3 9 -8 11 13 12 3 13 3 14 -2 17 2 18 -2
~ett> 4 2 5 -3 9 -4 14 15 15 -2 16 -3
~ette 4 2 5 -5 6 -3 7 3 9 -2 10 -2 12 10 14 -4 15 4 16 2 18 3
~etti 1 7 6 -2 10 -3 11 -2 13 2 14 -2 16 -2 18 7
~etwa 1 4 7 5 15 6 18 -2
~etwe 5 16 6 -2 9 -2 14 2 18 -5
~ety> 15 -2 18 4
~etzt 1 -4 3 3 4 -10 6 -3 9 -2 14 12 18 8
~euch 1 3 10 6 18 -3
~eue> 14 -3 16 -2 17 2 18 9
~euen 7 2 11 -3 18 7
~euer 0 8 4 -2 12 -2 14 -3 15 6 16 -3 18 2
~eug> 0 11 6 -2 14 -4 16 -6 18 4
~eund 1 5 12 2
~eute 6 6 7 -2 14 -4 18 7
~evat 5 2 10 -3 12 11 18 -4
~eve> 0 12 18 -8
~even 5 2 6 -4 7 4 14 14 16 -5 18 -7
~ever 1 5 3 -3 4 -3 5 2 10 -4 13 -3 17 10
~evic 3 -7 6 -3 9 3 12 2 16 2 18 3
~ewal 6 -4 9 3 10 -2 14 6 16 9 18 -6
~ewed 10 11 14 -2 18 -5
~eweg 10 3 14 -2 15 3
~ewer 7 -3 9 19 14 -4 18 -4
~ewoh 18 2
~ews> 3 -8 6 -3 14 2 16 2 18 17
~exac 18 7
~exam 18 2
~exce 5 5
~expe 14 -2 18 4
~expl 1 8 18 -6
~ext> 1 6 14 -5 15 -2 18 4
~fach 13 2 15 -2 18 4
~fahr 1 -2 6 2 7 9 8 -3 9 3 10 -3 12 7 14 4 15 2 16 -4 17 -2 18 -8
~fall 6 -6 7 2 9 -2 14 4 16 2 17 -2 18 8
~fals 14 2 18 2
~fami 1 -2 6 2 12 2 14 -8 16 -3 18 12
~fan> 10 21 13 -16
~fang 10 24 14 -2 18 -16
~farb 6 -2 12 3 13 -6 14 2 16 10
~fass 2 3 13 -2 16 3 18 -2
~fast 5 -5 6 2 14 -6 18 12
~fath 4 5 5 2 14 3 16 -2 18 -2
~fee> 3 -2 5 -2 12 -9 16 19 18 -4
~feel 0 2 1 -2
~fehl 9 -2 10 -3 13 5 14 9 15 2 18 -4
~feie 3 2 7 2 9 -3 12 -3 16 -2 18 4
~fekt 8 -2 9 -2 10 18 12 -2 14 -10 15 4 16 3 18 -5
~feld 0 -4 9 3 13 12 14 -3 18 -3
~fell 4 3 6 -2 9 2 10 3 13 5 18 -5
~fen> 4 -2 5 -2 6 2 14 -8 15 8 16 -3 17 6
~fenc 1 2 6 -2 14 13 18 -7
~fene 0 12 1 -4 16 -7 18 4
~fens 16 9 18 -4
~fert 5 5 9 -3 18 4
~fest 6 2 7 2 14 -4 16 -3 18 6
~fety 15 -2 18 4
~feue 0 9 14 -2 15 9 16 -2 18 -4
~few> 7 -2 9 3 11 3
~ffe> 3 6 14 3 16 -5
~ffen 0 8 1 -3 2 2 6 2 9 -2 14 -7 16 -6 18 10
~ffic 0 3 4 -2 6 -2 10 2 11 -2 14 -3 16 -2 17 -2 18 12
~ffne 11 3 15 2 18 2
~fft> 5 3 14 -2 18 4
~fgar 7 15 9 -2 18 -7
~fgef 4 2 6 -4 14 3 15 2 16 -2 18 3
~fgeh 12 12 16 -3 18 -7
~fice 0 3 4 -2 6 -2 11 -2 18 9
~figh 1 -2 3 7 7 -3 9 -2 10 -2 16 -3 17 7
~file 16 3
~fill 0 -3 3 2 7 8 9 -6 16 -2 18 4
~film 1 -9 4 2 8 2 16 -2 17 14
~find 1 2 9 -2 11 2 14 -3 18 6
~fing 18 4
~fire 2 -2 7 -2 9 -2 10 -2 13 -3 14 3 15 8 16 -4 18 7
~firm 5 -4 12 2 13 3 14 -4 18 5
~firs 16 -2 18 5
~five 18 4
~fix> 5 5 9 -3 18 4
~fixe 18 3
~flac 5 -6 10 5 12 6
~flam 1 3 13 3 18 -2
~flan 6 2 14 -3 18 4
~flas 2 3 8 -2 9 -3 10 -7 13 5 14 4 16 12 18 -6
~flat 0 -8 3 12 6 -2 7 -6 11 11 14 -6 17 -3 18 4
~flec 7 -5 9 -2 14 8
~flic 13 2 14 -4 18 5
~flie 6 2 7 -3 9 4 10 5 14 8 18 -8
~floa 7 4 16 5 18 -3
~floo 1 -2 3 -2 4 2 5 8 7 2 11 -2 12 3 14 2 15 3 16 -6 17 2 18 -7
~flow 1 -4 7 -2 9 -4 13 2 14 -3 15 -2 16 23 18 -3
~flur 2 11 9 -3 10 2 15 4 17 -2 18 -6
~flus 7 -5 9 17 16 -2 18 -4
~flut 7 -6 9 13 16 -3
~food 1 -3 5 4 12 2 13 3 18 3
~foot 6 11 14 -5 16 -2
~for> 1 -3 2 -2 3 -4 5 2 6 3 7 -9 8 -2 9 4 10 4 14 -5 17 -2 18 15
~forc 3 10 8 -2 14 -5
~ford 18 2
~fore 4 -2 5 -5 6 3 9 -4 11 2 16 -4 18 13
~forg 1 5 12 15 14 -2 16 -4 17 -3 18 -5
~form 2 -2 5 4 6 -4 9 -4 10 10 12 -3 14 11 15 -7 16 -2
~foto 7 2 9 -2 18 10
~foun 2 -3 6 2 7 15 9 10 11 -2 14 -5 15 -3 16 -3 18 -6
~four 5 2 6 3 14 -3 18 2
~frau 3 8 10 2 12 3 17 -3 18 -7
~free 7 -5 9 3 11 3 13 7 14 -3
~fres 9 -6 11 -5 18 12
~freu 1 4 11 -3 15 -2 18 6
~frid 9 -3 10 5 11 -2 13 7 18 -4
~frie 5 5 13 3
~from 2 2 3 -3 6 -6 7 12 8 -2 9 -5 10 2 14 8 15 -2 16 2
~fron 5 -2 6 13 8 -4 9 -4 10 -2 15 -2 16 2 17 9 18 -6
~fruh 15 2 18 6
~fter 14 5
~ftig 18 5
~ful> 12 2 18 3
~full 1 12 3 -8 6 -4 7 -3 9 4 10 -2 11 -2 14 14 15 -2 16 -3 17 10 18 -10
~fund 3 -7 6 2 15 9 16 -2 17 -5 18 6
~funk 2 5 10 22 12 -2 13 3 14 -2 15 -3 18 -16
~fur> 9 5 16 -2 18 4
~furn 1 -2 14 -8 16 10 18 8
~fuss 6 2 9 3 10 -2 14 15 16 -8 18 -4
~futz 7 -3 9 4
~fzug 4 -2 5 -4 9 -3 10 4 12 15 14 -3 18 -2
~gab> 11 2 18 2
~gabe 0 2 3 2 14 -3 18 2
~gade 14 -4 17 3 18 2
~gain 0 2 2 -2 5 -2 7 -5 9 2 12 10 16 -7 17 -4 18 11
~gan> 7 4 9 -3 14 3 18 2
~ganf 4 -2 11 2
~gang 6 5 8 -2 9 -2 10 -2 18 6
~ganz 7 -4 9 8 10 -2 14 -3 16 -2 18 3
~gara 0 -2 5 -3 7 3 9 -3 10 3 12 -2 14 4 15 -2 16 11 18 -7
~gard 1 -2 2 -2 5 -3 7 -2 9 4 10 3 17 2 18 6
~gare 14 -2 16 8 18 -3
~gart 9 8 14 -2
~gas> 0 7 1 -2 8 -2 11 3 15 -2 16 -2 18 3
~gasa 0 5 6 -3 11 -3 14 2
~gasg 0 -5 9 6 13 5 14 -2 16 2 18 -3
~gash 0 -4 1 -3 11 3 13 8 18 -3
~gasl 0 2
~gasz 18 4
~gate 4 -2 10 4 14 -3 16 8 18 -2
~gebe 1 2 2 2 4 3 7 2 10 -4 14 -4 16 -2 18 8
~gebl 9 3 18 -3
~gebr 1 -2 9 10 14 3 16 -6
~ged> 0 -3 3 3 14 -2 15 17 18 -11
~geeh 3 -2 6 3 8 -2 14 3 18 3
~gefa 1 -2 4 4 6 -6 9 -2 14 7 16 -4 18 8
~gefu 2 2 15 11 16 -2 18 -5
~gege 14 -4 15 5 18 4
~gegr 3 2
~geha 7 3 12 11 16 -3 18 -3
~gehe 6 -3 7 -2 16 2 18 3
~geho 16 -3 18 4
~geht 0 -3 2 -2 4 -2 5 2 7 -2 8 3 9 -2 10 -3 12 4 13 3 14 4 15 2 16 -2
~gehw 4 -2 7 -2 8 -2 9 2 14 12 16 -3 18 -2
~gekl 5 5 14 3 18 -3
~gel> 3 -5 5 -5 6 17 10 -2 12 7 14 -6 15 2 16 -2 17 10 18 -11
~gela 3 -7 6 7 14 3 15 9 18 -4
~gelb 0 4 7 -4 9 -3 14 3 16 4
~geme 6 -2 13 2 14 -7 18 7
~gemu 2 2 4 3 5 -2 14 2 18 2
~gen> 0 -2 1 2 3 4 6 2 10 -5 12 3 13 -2 14 -6 16 14 18 -5
~gena 14 -4 18 7
~genc 18 3
~gend 2 -2 7 -2 9 -2 10 -2 11 15 14 -2 17 5 18 -2
~gens 9 3 15 4 16 -3 18 -2
~gent 5 4 12 -5 14 7 16 -2
~geon 16 8 18 -3
~gepa 1 -4 18 7
~gepf 6 2 14 -3 18 4
~gepl 7 8 14 -3
~ger> 0 4 3 13 7 -2 8 -3 10 8 13 -3 14 -7 16 -2
~gera 9 -2 14 10 16 5 18 -4
~geri 2 4 7 3 8 10 9 -4 10 -3 14 -3 15 -3 18 -2
~gern 18 2
~gero 10 2 14 4 16 3 18 -4
~gert 12 4 18 3
~geru 0 -6 1 2 13 4 14 -4 17 13
~ges> 5 7 7 3 9 3 12 -5 14 3 16 -2 18 -2
~gesc 0 5 1 2 3 7 5 -3 6 -3 14 -2 15 -4 17 -5 18 4
~gese 0 -2 6 12 9 -3 13 2 16 -2 17 -2 18 4
~gesp 10 -2 11 -2 12 5 14 -4 15 15 17 4 18 -10
~gess 5 -6 10 5 12 -9 18 12
~gest 1 -3 2 -2 4 2 6 3 8 -3 14 5 16 4
~get> 3 -2 4 3 5 5 8 5 9 -2 10 -2 14 -6 15 -2 17 -3 18 7
~geta 9 10 10 3 14 3 16 -2 18 -5
~getr 3 8 6 3 18 -6
~gets 9 -11 11 14 13 4
~gett 1 7 6 -2 10 -3 11 -2 13 2 14 -2 16 -2 18 7
~gewa 7 -3 9 7 14 5 16 -2 18 -2
~gewi 7 -3 9 4 16 2
~gged 0 -2 3 3 9 2
~gger 0 5 14 -4
~ghbo 1 -7 5 -2 6 -4 7 2 9 2 10 -2 12 4 14 -3 15 -11 16 6 17 13 18 5
~ght> 1 2 5 -2 6 2 7 -3 8 -2 10 5 11 5 12 3 14 -2 15 -3 16 -9 17 15 18 -11
~ghte 3 -2 9 2 14 -3 16 4 17 2 18 4
~ghti 3 15 6 -2 7 -3 9 -2 10 -2 14 -2 16 -2 17 12 18 -10
~ghts 10 6 14 2 16 -3 17 -8 18 5
~gibt 0 -5 7 -8 9 -3 13 4 14 -2 15 -2 16 2 18 17
~gier 5 2 9 -3 10 6 15 -3 18 3
~ging 1 15 2 2 6 4 7 4 9 -2 10 -3 13 -2 14 -8 16 -3 17 -5
~give 11 -5 18 10
~givi 2 7 14 2 16 -2 18 -2
~gkei 0 2 14 -2 18 6
~glas 6 -4 7 2 8 2 14 -10 16 9 18 4
~glei 3 2 7 2 14 -4 18 6
~glic 8 4
~glin 4 11 6 10 14 -5 16 -4 18 -6
~gloc 7 -2 14 20 18 -11
~gluc 9 -2 10 2 11 5 14 -2
~gnet 6 10 9 3 14 -2 18 -6
~goes 17 11 18 -4
~goin 3 2 9 -2 10 -9 11 16 14 -2 15 -2 18 2
~gone 1 10 2 2 8 5 10 -2 15 -3 16 -5 18 -2
~good 1 3 3 -3 4 2 10 -2 14 -5 18 5
~got> 0 2 1 4 2 14 9 -2 10 -3 12 11 13 -8 14 -4 16 -4 17 -4 18 -4
~gove 8 2 14 -2
~grea 18 2
~gree 1 2 2 -3 9 2 11 3 15 -3
~grif 3 9 4 -3 18 -3
~gril 0 -2 9 6 14 -3 16 6 18 -3
~gros 1 2 6 3 14 -2 16 -4 18 4
~grou 5 5 6 -2 10 6 12 -5 14 2 16 3 18 -3
~grus 1 6 14 -3
~gstu 8 8 14 -4
~gtur 12 4 14 -3
~gues 1 -12 14 -4 15 2 16 2 17 6 18 13
~gull 9 11 14 -5
~gun> 3 -4 10 7 17 3 18 2
~gung 10 3 15 2 16 -2 18 2
~gush 7 6 9 -5
~gut> 4 2 5 -2 12 2 14 5 16 -2 18 2
~gute 0 7 1 3 5 2 6 4 14 -2 16 -2 18 -4
~gutt 14 22 18 -14
~habe 0 -2 3 5 5 -2 7 7 10 -3 11 -2 15 17 16 -5 17 -3 18 -8
~hach 1 3 7 3 8 -3 9 -3 14 5 16 -2
~had> 3 -5 4 -4 6 3 7 -2 9 3 10 -2 11 -2 17 -4 18 14
~hade 1 -2 18 7
~hadi 14 18 16 -2 18 -8
~haft 18 5
~hahn 7 5 9 -5
~hake 6 -3 12 9 17 3 18 -5
~halb 7 -3 9 8 16 -2
~half 5 3 13 3 14 5 16 -2 18 -5
~hall 0 -3 3 2 7 4 9 -4 10 3 16 3 18 -3
~halt 2 6 4 -2 7 -2 9 2 10 3 12 2 14 9 16 -2 18 -8
~han> 6 2 14 -2 18 2
~hand 1 8 2 -2 5 7 10 -2 11 3 14 -8 15 -2 16 -2 18 6
~hang 0 -2 1 -2 2 2 3 -2 5 2 6 2 9 -3 11 -2 12 4 14 -6 15 2 16 8 18 2
~hank 1 -4 3 -2 9 2 10 -2 12 2 15 -2 16 -2 18 13
~happ 2 2 5 -5 14 -2 18 14
~hard 1 4 3 -2 7 -13 10 2 14 8 16 -3 18 7
~hare 6 2 18 5
~harp 6 3 16 -2 18 2
~has> 2 -3 3 6 5 6 6 9 9 3 10 -2 11 -3 13 -3 14 2 15 -3 16 -2 17 -5 18 -8
~hat> 1 -2 2 5 5 -2 7 -2 9 -3 10 6 11 -2 13 -4 15 -3 16 3 17 -2 18 4
~hatt 4 -3 14 -4 18 11
~hauk 14 7 16 -2 18 -2
~haus 1 2 4 5 6 -3 7 -2 8 9 9 2 11 -2 16 -2 17 -2 18 -2
~have 1 7 6 -3 7 -5 8 -2 10 -2 14 4 15 -2 16 -2 18 10
~haza 14 13 16 -3 18 -3
~hbar 0 5 3 -3 4 -5 6 2 13 2 14 -4 17 11
~hbas 0 -2 9 8
~hbod 1 6
~hbou 1 -7 5 -2 6 -4 7 2 9 2 10 -2 12 4 14 -3 15 -11 16 6 17 13 18 5
~hday 2 3 10 2 12 -3 18 3
~head 0 11 2 4 6 -3 7 -9 9 9 10 2 14 -2 16 -3 18 -6
~hear 4 -5 5 7 7 2 9 3 12 -5 14 -4 15 3 16 2 18 3
~heat 0 -9 2 -2 11 22 13 3 14 -2 17 -2 18 -7
~heav 14 8 18 -3
~hebe 6 -3 14 8 18 -3
~heck 1 -3 7 -3 14 -3 16 11
~hed> 1 2 8 2 9 -2 10 -3 12 7 14 4 15 15 16 -4 18 -15
~hedg 1 3 6 -2 14 -2 16 5
~heib 6 3 8 5 13 2 14 -7 16 -4 18 5
~heid 1 2 2 2 4 3 7 2 10 -4 16 -2 18 3
~hein 18 2
~heis 13 2 14 -2 16 -2 17 3 18 2
~heit 6 4 14 -2 18 4
~heiz 0 -5 1 2 8 -2 11 10 18 2
~hell 5 -2 12 3 18 4
~help 1 -3 4 4 5 -2 10 2 16 -2 17 2
~hem> 6 -2 9 -4 11 -4 17 2 18 10
~hen> 9 7 13 -2 14 2 17 -3 18 4
~hene 0 2 1 -2 2 5 9 -2 15 3 18 -2
~henk 18 2
~her> 1 -2 3 -2 4 5 5 7 6 -2 7 -2 10 -5 13 3 14 2 15 6 16 -3 17 -3 18 2
~hera 7 2 8 11 9 -3 14 -2 15 -3 18 -2
~herb 16 2
~herd 0 8 1 -3 2 18 11 -2 13 -7 16 -2 18 -6
~here 0 3 5 3 9 3 10 -6 12 -2 14 -7 15 -2 16 8 17 -3 18 2
~herm 0 2 11 18 18 -8
~herr 3 -2 6 4 8 -2 12 -2 13 2 14 -2 15 7 16 -3 18 2
~hers 2 -3 10 2 15 -2 17 3 18 5
~heru 1 -4 7 7 9 -4 10 3 14 -2 15 -2 16 9 17 -2
~herz 4 2 10 3 14 -2 18 3
~hes> 2 -4 6 7 7 -3 8 7 10 2 13 3 14 -10 15 -5 16 14 18 -8
~hest 17 12 18 -6
~heut 6 5 14 -2 15 2 18 3
~hey> 3 3 4 -2 5 2 6 2 7 -2 9 -2 10 3 14 -4 15 -2 16 -3 17 9
~hgeb 6 2 10 4 14 4 18 -4
~hich 1 3 6 -2 10 8 13 -3 16 -2
~hick 9 2
~hied 18 6
~hief 14 8 18 -2
~hier 3 2 8 4 9 -3 18 6
~high 0 -2 6 13 7 -2 9 -3 14 -13 16 -3 18 15
~hild 1 -3 5 -2 6 2 8 -2 15 2 16 8 18 -2
~hile 3 3 6 2 9 -3 14 2
~hilf 1 2 5 3 10 -3 18 2
~him> 5 9 10 6 12 -5 14 -2 18 -4
~himn 3 -2 6 5 18 -2
~hin> 1 2 6 -3 7 -2 9 2 16 2 18 3
~hind 0 3 5 8 9 -2 13 -3 16 3 18 -5
~hine 0 -2 1 2 2 4 9 -3 13 21 14 -2 16 -2 17 -2 18 -10
~hing 1 5 4 -2 6 -2 7 2 9 -2 10 -4 11 -2 14 -3 15 -3 17 6 18 8
~hink 4 6 9 -3 12 2 14 -2 15 -2 18 4
~hint 0 -3 1 3 7 -2 10 -2 12 3 14 -8 15 5 16 14 18 -3
~hinu 7 3 9 -2
~hirr 1 4
~his> 0 2 1 -2 3 -2 4 4 5 6 7 2 9 3 10 -2 11 -2 12 -4 15 -2 16 -3 17 -3 18 2
~hiss 0 10 13 -5
~hit> 0 13 4 3 5 -2 6 -3 7 -2 9 -2 14 -3 15 -2
~hlaf 14 2 17 7 18 -4
~hlag 2 2 3 -2 4 -2 6 -2 7 -2 8 3 14 4 16 -2 17 14 18 -7
~hlec 0 2 7 -3 9 6
~hlen 8 -4 9 -2 14 8 18 6
~hler 0 3 10 4 13 3 16 -2
~hlie 8 3 13 2 14 5 17 -2
~hlim 14 4 16 -2 18 4
~hlos 2 -2 5 -2 8 5 14 -7 15 9 16 -2 18 3
~hlsc 13 6 14 -2 16 10 18 -5
~hlt> 1 -5 7 -4 9 -2 10 -2 13 3 14 3 15 2 18 7
~hlus 7 -8 8 14 9 4 10 -2 14 -5 15 7 16 -2
~hmas 2 2 13 6 17 -2 18 -4
~hmel 1 2 14 -2 15 10 16 -2 18 -3
~hmen 14 -2 16 -3 18 10
~hmer 4 2
~hnar 18 2
~hne> 8 14 9 -3 13 3 15 8 16 -2 18 -12
~hnel 1 2 10 -2 13 2 14 -3 16 -3 18 9
~hnen 12 3
~hner 18 2
~hnit 14 8 16 5 18 -7
~hnun 0 -5 1 2 3 3 6 -2 8 6 9 -2 11 8 14 -3 15 -3 16 -4
~hob> 0 3 10 -2 13 3
~hoch 6 -3 7 13 9 -10 10 -4 16 9 18 -3
~hock 13 2 18 2
~hoel 3 -3 6 2 14 -2 18 5
~hoes 3 -3 10 -2 16 -3 17 -3 18 19
~hof> 1 5 3 5 6 3 7 -3 11 -2 14 10 15 3 17 3 18 -16
~hoff 3 2 14 3 16 -5 18 4
~hofl 12 -2 13 3 14 -4 18 6
~hold 6 9 14 -5
~hole 0 2 4 -2 7 -3 9 2 10 -2 14 22 15 -2 16 -4 18 -9
~holi 0 -4 8 4 14 -2 15 -3 18 4
~home 1 2 5 2 6 -3 16 -2 18 5
~hon> 1 -2 5 -2 7 4 9 -4 12 3 18 5
~hone 3 -3 7 3 9 -2 10 5 14 -3 15 6 16 -2
~hool 9 2 16 6
~hop> 0 -2 17 2 18 4
~hope 6 2 8 4 14 -3 18 3
~horn 14 -2 16 2 18 5
~hort 7 3 9 -9 16 -3 17 9 18 2
~hose 6 -2 7 3 9 5 18 2
~hoss 0 11 12 3 18 -6
~hot> 1 9 3 -2 7 -3 9 5 10 -2 11 9 13 2 14 -5 16 -3 18 -3
~hoto 11 7 14 -3 18 6
~houg 0 6 3 -2 13 -3
~houl 9 4 14 4
~hour 5 8 9 -2 11 2 12 -4 17 3
~hous 3 -2 6 3 16 -2 17 -2 18 6
~hout 8 2 10 3 16 -2 17 7 18 -3
~how> 0 -2 1 4 6 -2 8 -3 9 2 10 -2 14 -5 15 -2 17 -2 18 15
~howe 7 -12 9 17
~hows 11 3 12 6 13 4 15 -2 18 -4
~hpar 14 2 18 2
~hran 9 -3 13 5 14 -2 16 8 18 3
~hrba 14 7 18 -2
~hrbr 7 -9 14 5 18 7
~hre> 7 -3 10 4 14 -2 17 8 18 2
~hrea 3 -3 6 2 9 3 16 2 17 -3 18 4
~hree 8 -2 18 7
~hren 1 -2 2 -2 6 9 7 11 9 -3 15 -2 16 -3 17 -4
~hrer 6 12 18 -5
~hrew 7 -2 10 2 14 -3 16 6 17 2
~hrfa 9 2 14 -2
~hrli 14 4
~hroo 0 8 6 -3 7 5 10 9 13 -9 14 5 18 -10
~hrou 2 4 3 2 5 -2 6 -2 7 10 9 -7 10 -2 14 -3 18 5
~hrra 8 -5 14 4 15 8 16 3 18 -3
~hrst 2 2 5 2 12 14 16 -4 18 -7
~hrt> 5 -2 7 -2 9 8 14 -4 17 2 18 5
~hrte 3 -2 6 3 8 -2 14 3 18 3
~hrub 9 2 15 -2 18 2
~hst> 3 2 9 -3 14 -2 16 -2 17 3 18 3
~hte> 1 3 5 -5 10 -4 14 4 18 4
~hten 0 -3 3 2 7 2 9 2 12 3 14 -3 18 2
~hter 0 9 4 -2 6 -2 10 -2 13 -6 14 -5 16 4 18 8
~htig 3 2 14 4 16 -4 18 2
~htin 3 15 6 -2 7 -3 9 -2 10 -2 14 -2 16 -2 17 12 18 -10
~hts> 0 -3 9 -3 10 2 11 -2 13 3 14 4 15 -2 16 -5 17 10 18 3
~htun 5 3 7 -8 9 8 10 3 14 -2 18 2
~huge 4 -2 7 -2 10 2 14 4 17 3 18 -2
~hule 5 3 14 -2 18 5
~hund 10 -2 12 -3 14 -2 16 17 17 3 18 -5
~hurr 5 5 12 -3 18 -2
~hurt 4 -5 9 3 15 2 16 2 18 3
~husb 0 3 3 -9 10 8 17 2 18 4
~huss 3 4 9 3 16 -2 18 -2
~hut> 5 10 8 5 17 8 18 -12
~hutc 0 4 4 2 15 3 18 4
~hwar 1 10 6 -2 14 10 16 -2 18 -7
~hwas 10 -2 13 8 18 -2
~hweg 4 -2 7 -2 8 -2 9 2 14 12 16 -3 18 -2
~hwem 9 4 18 -2
~hwer 7 -3 8 -7 14 15
~hwie 0 3 10 2 16 -3 18 2
~hwin 0 7
~ian> 9 2 10 -5 18 7
~iato 9 -3 11 15 14 -3 16 -4 18 -2
~ibe> 6 3 8 5 13 2 14 -7 16 -4 18 5
~ible 14 -3 16 2 18 7
~ibt> 0 -4 2 -2 7 -7 9 -3 10 2 12 3 13 3 14 -4 15 -2 16 4 18 14
~ice> 1 -2 2 -2 3 -2 4 -2 5 -3 8 -2 12 -2 14 2 15 -2 16 -3 18 15
~iced 0 2 7 4 13 9 14 -2 18 -4
~ices 6 2 9 2 16 -2
~ich> 3 3 9 -2 10 -3 12 -2 14 -2 15 3 16 -7 18 8
~iche 6 -2 7 -6 9 -3 10 3 12 -2 14 12 16 -2 17 2 18 3
~icht 2 -2 5 2 7 -2 9 6 11 3 13 4 14 -4 15 -2 17 -2
~icia 9 2 10 -5 18 7
~ick> 8 13 14 4 15 -3 18 -5
~icke 6 2 9 2 12 6 16 -3 18 -2
~icks 6 13 18 -5
~icle 6 4 14 -2 18 3
~icti 3 -7 6 -3 9 3 12 2 16 2 18 3
~iday 0 -4 8 3 10 5 14 -2 15 -2
~ide> 1 5 3 5 7 -4 9 3 12 2 14 -8 15 -2 16 5 17 -3 18 -4
~ided 14 2 18 3
~iden 6 -2 16 5
~ider 10 8 11 -2 12 -3 14 5 15 -2 17 -2 18 2
~idew 6 -4 7 -5 9 10 16 10 18 -6
~idge 9 -3 11 -2 13 8
~idor 1 5 3 -2 9 -3 17 9 18 -4
~ids> 1 2 7 -6 17 9
~iece 14 -3 16 8
~iech 0 6 7 -3 9 2 13 4 16 2 18 -5
~iede 1 -3 5 -2 6 -2 12 2 14 -3 15 -2 18 15
~ief> 6 -3 14 5 16 4 18 -2
~iefe 7 20 16 -2 18 -13
~iefg 7 15 9 -2 18 -7
~ieg> 3 -2 4 2 9 2 17 -4 18 2
~iege 5 -5 6 15 7 2 8 -2 9 -3 10 -4 12 10 13 -6 14 -10 16 19 18 -11
~iegt 3 -2 4 -3 7 -2 9 -3 10 2 14 6 15 -2 16 16 17 -2 18 -5
~ieht 1 11 13 2 14 -2 16 2 18 -6
~iel> 7 4 9 -6 16 2
~iele 1 3 3 -10 5 -4 8 2 12 3 14 -5 15 2 16 -3 17 -3 18 17
~ielp 6 3 9 3 14 -3 16 3
~iema 6 -3 12 2 14 2 16 -2 18 5
~ien> 1 -2 7 5 9 -10 12 2 14 -5 16 6 17 3 18 4
~iend 5 5
~ient 2 2 4 3 5 -2 14 2 18 2
~ienu 12 2 14 2
~iept 0 2 13 4
~ier> 0 -2 3 2 4 -3 8 2 10 -2 14 -3 18 14
~iere 14 3 18 2
~ieri 0 3 10 2 16 -3 18 2
~iers 1 -10 4 3 8 2 18 9
~iert 1 3 2 -2 5 4 6 -4 9 -2 12 -3 14 3 15 -2 16 12 17 -3 18 -6
~ieru 5 2 14 -2 15 -3 18 6
~ies> 2 -4 6 10 10 -2 14 -5 16 -6 17 10
~iese 6 -10 7 -4 9 6 14 9 16 19 18 -12
~iess 7 -3 8 3 9 3 13 2 14 4 15 -2 17 -2
~ietb 18 2
~ife> 1 -2 3 -5 4 8 15 2 17 -4 18 4
~ifen 14 -2 15 3
~iff> 3 7 4 -3 14 -2 15 3 18 -2
~iffe 3 2
~ifft 5 3 14 -2 18 4
~ift> 3 3 5 5 6 -2 7 -2 10 -4 12 20 14 -4 15 -2 16 3 17 -4 18 -7
~igad 14 -4 17 3 18 2
~igar 14 -2 16 8 18 -3
~ige> 0 2 5 -5 6 -2 12 5 14 -2 16 2
~igen 5 -5 7 5 12 -3 14 2 16 3
~igeo 16 8 18 -3
~igh> 0 -2 6 13 7 -2 9 -3 14 -13 16 -3 18 15
~ighb 1 -7 5 -2 6 -4 7 2 9 2 10 -2 12 4 14 -3 15 -11 16 6 17 13 18 5
~ight 1 -5 3 4 5 -2 7 -4 8 -2 10 6 11 6 12 3 15 -3 16 -9 17 11 18 -8
~igke 0 2 14 -2 18 6
~ign> 4 -3 6 3 9 -2 10 -2 14 9 16 8 18 -3
~igt> 1 8 5 -2 6 4 10 -2 11 3 13 3 14 7 16 -6 18 -5
~igun 15 2 16 -2 18 3
~ihre 18 6
~ike> 0 2 9 -3 13 -2 15 15 18 -5
~ikes 18 4
~ild> 4 2 5 -2 6 -3 7 -2 9 -2 14 2 15 3 16 8 18 -4
~ilde 0 10 6 -5 7 -4 16 5 17 5 18 -6
~ildi 1 -2 7 -2 8 10 9 4 14 -7
~ildr 1 -3 6 6 8 -2 9 3 14 -3 16 2 17 -2 18 3
~ile> 0 2 3 2 6 -12 9 -3 14 16 16 7 18 -3
~iler 0 2 2 -2 7 6 9 -4 11 12 15 -2 18 -4
~iles 1 2 6 -3 7 3 14 3 18 3
~ilet 9 11 14 -2 18 -3
~ilfe 1 2 5 3 10 -3 18 2
~ilie 1 -2 6 2 12 2 14 -8 16 -3 18 12
~ilin 0 -3 2 2 6 10 7 11 9 -5 10 -3 11 -2 14 7 15 -2 16 -3 18 -8
~ill> 2 -2 3 -3 4 -2 7 -3 9 6 10 -3 12 3 13 2 14 -5 15 -2 16 3 17 -4 18 12
~ille 0 -3 1 -3 3 2 4 3 5 -2 7 2 8 2 9 -2 12 -8 16 16 18 -2
~illi 7 4 9 -3 17 5
~ills 7 4 9 -4
~ilm> 1 -10 4 3 8 2 18 9
~ilte 6 5 14 -5 18 2
~ime> 0 -2 9 4 14 -6 17 3 18 7
~imer 9 -2 10 -2 12 2 13 -6 14 -2 16 19 18 -3
~imes 8 -2 14 3 18 3
~imme 1 -2 2 -2 3 -2 4 2 5 -2 8 -5 9 -4 10 16 13 -2 15 -2 16 -5 18 8
~immi 14 -3 16 5
~immt 10 -4 13 4 14 -2 16 9
~imne 3 -2 6 5 18 -2
~inbr 8 3
~ince 6 2 7 4 9 10 12 2 14 -7 18 -6
~ind> 2 -2 3 -7 9 -2 13 -2 14 7 16 -3 17 4 18 8
~inde 0 4 9 -2 10 -2 12 2 14 -4 16 -3 17 4 18 2
~indi 5 -4 11 3 12 7 14 -3 17 -3 18 5
~indo 5 -2 6 6 16 2 18 -3
~ine> 2 7 5 -3 6 -7 8 2 11 -2 13 6 14 8 15 -2 18 -5
~inem 0 9 3 4 6 -4 7 -6 8 10 14 -2 15 2 16 -6 18 -4
~inen 0 -4 3 -2 6 -5 7 -3 9 -4 10 10 12 4 16 2 17 -4 18 9
~iner 3 8 5 2 6 3 15 -2 16 -2 18 -3
~infa 4 2 7 -2 9 8 14 -4 16 -2 18 5
~info 5 5 6 -3 12 -3 14 3 18 3
~ing> 1 2 3 3 4 2 6 6 7 5 9 -2 11 2 14 -3 15 -2 16 -2 17 3 18 -8
~inga 6 2 8 -5 14 3 16 4 18 3
~inge 6 -2 7 2 9 -3 11 8 12 -3 15 3 16 -4 18 4
~ingi 1 19 10 -2 13 -3 14 -2 17 -6 18 2
~ings 0 -2 6 -2 7 2 14 -5 16 -2 18 13
~inig 6 -2 9 2 12 -3 18 2
~inin 5 4 6 15 9 -3 14 -5 16 -2 18 -2
~inis 4 2 14 5
~inju 4 7 6 -2 9 -3 11 2 14 -2 16 -3 18 5
~ink> 4 5 7 5 9 -6 12 2 14 -2 18 3
~inko 0 3 18 3
~inks 0 2 9 -2 14 -2 16 4 18 2
~inkt 0 -3 9 5 10 3 12 -2 14 -2 15 5 16 8 18 -6
~inma 1 -4 9 2 18 8
~inne 2 2 4 3 16 -2
~ins> 1 19 8 11 9 -6 10 -2 11 -2 15 -2 16 3 18 -14
~insi 5 -3 12 3 14 -3 16 2 17 -3 18 8
~inst 1 -2 6 4 7 -3 9 4 15 4 16 -6
~insu 1 -3 7 5 14 4 16 -2 18 2
~int> 7 6 9 -2 14 2 18 -2
~inte 0 -3 2 -3 4 -3 7 -2 10 2 12 2 14 -3 15 6 16 6
~intm 18 5
~into 1 -2 3 13 7 5 8 6 9 -7 10 -2 14 2 16 3 18 -9
~inut 0 -2 3 2 5 2 7 -6 9 -6 10 2 15 2 16 -2 17 2 18 8
~inzi 4 2 14 -2 18 2
~ion> 0 -2 2 6 3 -3 6 -3 7 -3 11 -2 12 3 13 3 14 3 15 -2 16 -2 18 5
~ipe> 0 9 7 5 9 -3 18 -4
~ipes 2 -2 7 -2 9 15 10 -2 18 -4
~ippe 4 4 6 3 8 -2 9 -4 14 21 16 -8 18 -8
~ippi 7 2 9 3
~ips> 4 9 7 -2 9 7 10 5 13 -3 18 -9
~ird> 0 -3 3 2 4 -2 5 -2 7 9 8 -2 10 -3 11 -6 17 3 18 5
~ire> 1 -2 6 -2 7 -2 9 -2 10 -2 13 -3 14 5 15 8 16 -3 18 6
~ired 9 4 12 3 14 2 18 -5
~irek 0 -2 1 4 5 3 14 -3
~ires 2 3 14 -2
~irin 2 -3 10 20 14 -3 18 -8
~irma 12 -2 13 3 14 -4 18 6
~irne 10 10 18 -3
~irro 2 -6 5 -4 6 -3 10 6 12 4 14 4 16 -2 18 5
~irrs 1 4
~irs> 1 13 2 5 3 4 4 -4 5 -2 6 2 7 5 9 -3 10 -3 11 -2 14 -9 15 -2 16 -6 17 5
~irst 16 -2 18 5
~irth 2 3 10 2 12 -3 18 3
~irty 0 2 13 4 14 9 16 -5 18 -4
~irwe 1 -6 2 -6 10 6 16 8
~isas 14 2 18 6
~isch 0 3 5 5 6 -2 9 14 10 -2 14 2 15 -2 16 -4 18 -8
~ise> 5 -4 7 5 12 7 14 -2 17 2 18 -7
~iser 14 11 18 -6
~ish> 14 -3 16 11 18 -2
~ishe 9 -3 10 -3 14 9 15 11 16 -3 17 -2 18 -3
~ishw 10 -2 13 8 18 -2
~isis 18 4
~ispl 2 -4 4 -2 12 6 13 9 18 -2
~iss> 6 -5 13 2 14 7 16 2
~isse 2 4 6 11 7 3 8 8 9 -4 10 -4 14 -5 15 -3 16 -2 18 -3
~issi 0 9 6 -3 8 -3 13 -4 14 20 15 -3 16 -4 18 -4
~isst 1 10 6 10 14 -6 16 -4 17 2
~issv 3 3 10 -2 14 -2 18 3
~ist> 2 -2 6 -3 8 -3 9 2 10 4 14 9 15 2 17 -2 18 -4
~iste 1 8 2 15 4 2 9 -3 14 -6 15 2 16 -2 18 -13
~isun 12 2 14 -2 18 6
~itbr 7 6 14 -2 18 4
~itch 0 2 3 -3 8 2 9 6 10 15 11 -2 13 -2 14 -2 15 -2 16 -6 17 -4 18 -2
~ite> 0 -2 7 2 10 -2 14 -10 15 -2 16 2 18 14
~iten 0 2 14 -2 18 5
~iter 0 2 6 3 13 2 14 -4 16 -2
~ith> 0 -7 5 -3 6 -5 7 -2 9 2 10 3 11 7 12 5 14 -3 15 -2 17 7 18 2
~itho 8 2 10 3
~itpu 1 2 7 3 14 -3 18 5
~its> 1 7 5 -3 6 7 7 7 9 -2 10 -3 11 3 16 -2 17 -3 18 -9
~itsp 3 -4 13 2 18 5
~itt> 0 11 16 3 18 -7
~itte 0 3 3 -3 5 -2 6 -2 7 -2 8 -2 9 2 10 -2 11 7 12 -3 13 2 14 2 15 2 16 2 18 -4
~itti 3 5 17 -2
~ittl 6 -3 9 -3 11 2 12 2 14 2
~ittw 6 2 10 -2 18 8
~itun 0 4 1 2 3 -2 9 4 17 -4 18 -3
~itur 1 -2 14 -8 16 10 18 8
~ity> 10 4 16 4 18 -3
~itze 9 2 14 -2 18 2
~itzt 2 34 7 -6 9 6 10 -6 14 -2 16 -4 18 -13
~ium> 1 -3 13 2 14 -5 18 11
~ive> 4 -2 5 -2 6 -2 9 -6 10 -2 11 -5 12 3 13 2 14 8 15 -3 16 -2 18 9
~ived 14 -3 16 3
~iver 7 -10 9 -4 13 2 18 16
~ives 5 3 9 4 11 3 14 -3 16 -2 18 3
~ivin 2 6 14 7 16 -2 18 -3
~ixed 18 3
~izko 11 5 18 -2
~izun 11 16 18 -9
~jahr 1 -2 2 -2 4 -6 7 -4 9 -2 14 4 18 10
~jamm 14 -2 15 3
~jede 7 -2 8 16 14 2 15 -2 16 -2 18 -5
~jema 3 5 5 -3 7 -2 11 -2 13 -4 14 -2 16 3 18 5
~jetz 2 2 6 -3 14 10 16 -2 18 -2
~join 0 3 9 4 18 -4
~jure 4 7 6 -2 9 -3 11 2 14 -2 16 -3 18 5
~just 1 2 6 9 8 6 14 -4 15 -5 16 -2
~kabe 2 8 10 2 14 -3 16 5 18 -5
~kalt 11 22 14 -4 18 -10
~kam> 6 3
~kame 3 -2 4 2 9 2 15 7 17 -4 18 -2
~kann 0 2 5 -2 6 2 7 12 8 4 9 -2 10 -3 12 -2 14 -3 15 -2 16 -7 17 2
~kapu 2 -6 8 -4 9 4 10 3 14 2 15 -2 16 6 17 2 18 4
~kart 1 6 2 -3 10 -7 16 6
~kast 1 -2 2 22 7 -3 9 4 10 -7 14 -3 15 3 16 6 17 -2 18 -10
~kata 4 2 14 -2 18 2
~kaum 12 2 18 2
~kay> 6 3 14 3
~kdos 10 4
~ked> 0 -2 1 -2 3 3 5 5 7 2 10 -2 11 -2 14 -2 15 8 16 -4 18 -6
~keep 1 -3 5 -6 10 -7 11 7 12 3 15 9 17 -2 18 3
~kein 0 -4 1 -3 6 -2 7 -2 9 7 10 14 11 9 13 6 14 -4 15 -2 16 -2 17 2 18 -13
~keit 0 2 14 -2 18 6
~kel> 3 -3 7 -2 9 13 10 20 14 5 15 -2 16 -3 18 -16
~kell 0 3 1 -2 3 -3 5 -3 6 -2 7 12 9 -3 10 7 11 -2 12 3 14 -2 17 -3 18 -2
~kelt 6 -4 9 18 12 2 14 4 16 -2 18 -9
~ken> 4 2 5 2 6 2 7 4 8 -3 9 -4 12 -3 14 2 15 -4 16 6 17 -2 18 2
~kend 6 6 16 -4 17 5
~kenn 14 -2 15 4 18 3
~ker> 0 7 10 -2 14 7 15 -3 16 -4 17 -4
~kert 5 -6 10 4 11 5 12 5 18 -3
~kes> 5 -5 6 -4 9 2 10 -3 12 11 13 7 14 6 15 7 16 -5 17 5 18 -15
~ket> 1 -2 2 2 4 -2 7 2 9 -2 10 6 14 -2 16 -3 18 5
~kets 7 -3 9 3 10 3
~kett 10 8 13 -3 14 5 18 -4
~key> 8 8 14 -5 18 5
~kick 3 3
~kids 1 2 7 -6 17 9
~kier 12 2 14 4 18 3
~kill 1 -3 4 3 8 2 14 -2 16 3 17 2 18 -3
~kind 1 -2 5 -3 6 -3 9 -2 10 -2 14 6 15 -2 16 -4 17 3 18 9
~king 2 2 3 10 5 -4 6 3 7 -5 9 8 13 -2 14 -4 15 -2 16 6 17 -3 18 -7
~kipp 6 5 14 7 16 -6 18 -4
~kitc 3 -3 7 3 8 2 10 6 13 -2 16 -2 17 -4 18 4
~kitt 3 -3 6 2 14 -2 18 5
~klar 1 5 5 -4 12 4 14 -2
~klem 13 3 14 18 16 -2 18 -8
~kles 10 -2 15 9 18 -3
~klin 1 2 5 14 9 -2 14 -3 15 9 18 -8
~knal 17 5 18 -2
~knif 3 -5 9 2 15 2 17 -4 18 9
~knis 1 10 2 18 14 -5 15 3 16 -2 18 -13
~knob 0 7 6 -2 11 4 13 2 14 -2 18 -3
~knoc 9 8 17 -3
~know 1 3 4 2 6 -2 8 -5 14 -5 15 -2 18 12
~komm 5 5 7 5 8 6 10 -3 11 -2 12 2 13 -2 14 -9 15 -2 17 -2
~komp 6 2 7 3 14 -3
~kon> 1 -2 6 -6 9 -2 12 2 14 3 18 10
~konn 1 2 6 7 16 -4
~konz 17 -7 18 10
~kopf 7 -9 9 9
~korp 11 5 18 -2
~kost 2 -2 5 -4 10 2 11 2 14 -2 18 5
~kpla 1 -5 14 2 16 23 18 -15
~krag 7 -3 18 6
~krie 2 2 3 -2 7 4 13 -2 17 -4
~kruf 2 -2 11 -2 15 2 18 7
~ktio 13 4 18 -2
~kuch 1 3 5 2 7 5 9 -2 14 -2 16 -2
~kuhl 13 6 14 -2 16 10 18 -5
~kumm 0 9 9 2 16 -2 18 -3
~kund 5 -5 14 5 15 2 16 -3 18 4
~kurs 14 -2 18 3
~kurv 0 -3 3 2 7 2 9 2 14 -3 18 3
~kurz 2 3 4 3 7 2 10 5 16 -2
~kven 7 4 9 2 16 -2
~kwun 10 3 14 -2 18 4
~lab> 6 17 14 -8 18 -4
~lace 3 -3 6 3 7 2 8 3 9 -4 14 -2 18 5
~lach 18 4
~lack 1 7 2 2 4 -6 5 -5 10 17 12 4 14 4 15 -2 16 -2 17 -2 18 -12
~lade 14 5 16 3 18 -2
~lag> 2 3 6 -3 13 -2 14 8 18 -3
~laga 4 -2 11 2
~lage 3 9 8 3 9 -4 10 -2 12 4 14 -7 15 4 16 -4 17 -5 18 4
~lagl 7 -2 14 20 18 -11
~lagt 3 -14 14 -4 17 24 18 -3
~lame 0 2 1 3 18 -2
~lamm 5 6 13 3 14 -6
~lamp 2 11 7 -3 10 15 12 -4 14 -3 18 -5
~lan> 6 -3 16 3 18 4
~lanc 18 4
~land 0 2 3 -2 6 2 9 2 14 2 15 -2 16 -2 17 -5 18 7
~lang 7 -2 11 -2 12 3 14 -3 16 3 17 9 18 -4
~lans 18 4
~lant 3 3 6 2 9 -3 14 2
~lanz 6 2 14 -3 18 4
~lapp 6 6 10 -2 14 2 18 -2
~laps 6 4
~lar> 4 4 6 3 7 -3 8 -2 9 -5 10 2 12 2 14 -5 17 -2 18 9
~larg 2 6 6 -2 7 -2 9 3 16 7 18 -4
~larm 0 3 1 2 5 7 9 -2 10 -3 11 -3 12 -3 14 -2 15 5 16 -2 17 14 18 -11
~las> 14 -4 16 7
~lash 2 4 7 -2 9 2 10 -7 11 2 13 6
~lass 3 -2 6 -3 7 2 8 3 11 6 12 4 13 -5 14 -7 16 9 18 -4
~last 2 -3 5 -2 6 -4 7 -4 9 -5 12 2 13 2 14 9 17 -2 18 9
~lat> 0 -8 3 12 6 -2 7 -6 11 11 14 -2 17 -3 18 2
~late 5 -3 6 2 9 -6 14 -3 17 5 18 9
~latt 6 -3 9 -3 14 17 15 2 16 -5 18 -3
~latz 1 -4 3 -3 9 11 10 -2 14 -2 15 -2 16 14 17 -2 18 -2
~laub 1 -4 4 2 7 -2 9 7 14 -4 15 2 16 4
~lauf 5 -2 9 9 10 -2 13 -3 14 -4 15 7 16 2 17 4 18 -9
~laun 13 16 14 -2 18 -7
~laut 3 -2 4 2 9 2 17 4
~lawn 6 -5 7 -4 9 15 16 -5
~lay> 2 -4 4 -2 6 -2 12 5 13 8 14 2 18 -2
~lbe> 1 -3 9 -4 14 4 16 3 18 5
~lcom 16 2 18 2
~lcon 1 -3 5 8 9 -2 10 -2 11 -2 13 2 14 -7 16 5 18 7
~ldat 3 -2 4 2 9 2 17 -4 18 2
~lder 0 11 1 2 4 -2 6 -5 7 -2 9 -2 14 -3 15 6 16 2 17 4 18 -8
~ldet 6 -2 7 -2 9 5 13 2 14 -7 18 7
~ldie 1 -10 4 3 8 2 18 9
~ldin 1 -2 6 9 7 -2 8 9 9 3 14 -11
~ldre 1 -3 6 6 8 -2 9 3 14 -3 16 2 17 -2 18 3
~leak 2 3 9 14 10 -2 11 2 13 2 18 -11
~lean 0 2 1 -3 4 2 6 4 10 -2 14 5
~lear 7 -4 9 10 14 -4 16 -3 17 3
~leas 2 -4 4 -3 6 -2 7 -3 8 -3 9 2 10 3 12 -2 16 2 17 2 18 11
~leav 1 2 16 7 18 -2
~lebe 3 -2 9 2 12 2 14 -5 17 -4 18 9
~lech 0 2 6 3 7 -3 9 6 14 -3
~leck 7 -5 14 8
~lect 7 2 10 3 14 -4 17 -2 18 6
~led> 0 -3 4 2 5 -3 7 2 8 2 9 -2 10 -2 12 -3 16 14 18 -3
~leed 4 4 11 5 18 -5
~leep 14 4 16 -2 17 -7 18 6
~leer 1 3 12 3 18 -2
~left 1 -8 3 -3 4 -2 5 -2 6 -4 10 9 12 -3 14 -6 16 11 17 -4 18 14
~leib 2 -2 10 3 12 2 14 -4 16 3
~leic 6 -3 7 2 9 3 14 3 16 -3 18 2
~leid 10 8 11 -2 12 -3 14 5 15 -2 17 -2 18 2
~leim 7 -2 9 -2 14 -2 16 13 18 -3
~leit 0 5 9 2 18 -4
~lem> 5 -2 12 2 14 9
~lemm 13 3 14 18 16 -2 18 -8
~len> 4 3 5 -3 6 -2 7 -3 8 -2 9 -2 14 8 16 -4 17 3 18 5
~lent 5 5
~ler> 0 4 2 -2 3 -2 4 -2 5 3 6 -2 7 10 9 -2 10 7 11 4 12 2 14 -4 15 -2 16 -4 17 -2 18 -4
~les> 1 4 2 -3 3 -2 5 -3 6 -2 7 3 8 -3 14 -6 15 4 16 10 17 -2 18 4
~let> 7 -5 9 12 10 4 14 -2 18 -4
~lett 2 2 4 2 7 8 9 -4 14 -4 15 4 18 -3
~letz 1 -4 3 3 4 -10 9 -2 14 9 18 8
~leuc 1 3 10 6 18 -3
~leut 6 2 14 -3 18 5
~leva 5 2 10 -3 12 11 18 -4
~leve 7 8 9 3 14 7 15 -2 17 -2 18 -7
~lfe> 1 2 5 3 10 -3 18 2
~lice 6 2 7 2 9 -3 18 4
~lich 1 2 5 -2 10 2 11 -2 14 -4 16 2 17 2 18 4
~lick 0 -4 8 9 12 3 13 6 14 -7
~lida 0 -4 8 4 14 -2 15 -3 18 4
~lieg 3 -2 4 -2 5 -2 6 8 7 -2 8 -2 9 -3 11 -2 12 2 13 -4 15 -2 16 28 17 -2 18 -11
~lien 1 -2 7 5 9 -10 12 2 14 -5 16 6 18 6
~lier 0 -3 4 -3 9 2 14 -3 16 2 17 2 18 7
~lies 6 -4 7 -2 8 2 9 2 14 9 16 -4 17 -2 18 4
~lift 5 5 6 -2 7 -2 10 -5 12 21 15 -2 16 2 17 -3 18 -6
~lig> 0 6 14 2
~ligh 1 -3 2 5 5 -2 6 -2 7 -4 9 -2 11 13 12 5 13 4 14 8 16 -6 17 -2 18 -10
~like 0 2 9 -4 13 -2 15 -2 18 9
~limm 14 4 16 -2 18 4
~line 2 2 10 -2 14 3
~ling 0 -3 1 2 4 3 6 11 7 9 8 -2 10 -3 11 -2 12 -2 14 4 15 2 16 -6 18 -12
~link 0 2 1 -2 5 15 9 -3 10 4 14 -3 15 5 16 -3 17 -2 18 -5
~lish 18 4
~list 4 10 6 -4 14 2 18 -2
~lit> 0 2 6 7 7 -9 9 9 14 -2 18 -2
~lite 6 3 14 -4 18 3
~litt 6 -3 9 -3 11 2 12 2 14 2
~litz 2 39 9 -2 10 -7 13 2 14 -3 15 -2 16 -5 18 -11
~live 5 3 11 2 12 3 14 -5 18 3
~livi 14 5
~lkas 9 7 18 -3
~lkon 6 -5 7 -2 9 -2 12 2 14 6 18 7
~lks> 6 2
~llap 6 4
~llar 1 -5 4 5 5 2 6 -2 7 -3 8 -2 9 -5 10 3 14 -3 16 2 18 10
~lle> 0 2 7 -5 9 4 14 9 16 -5 18 4
~llec 1 2 7 3 14 -3 16 -2 18 5
~lled 0 -3 4 2 5 -2 7 2 8 2 9 -2 12 -3 16 14 18 -5
~llei 7 -2 9 -2 14 -3 16 13 18 -3
~llen 4 3 6 -2 7 -2 9 -2 14 6 16 -4 18 3
~ller 0 3 1 -2 3 -3 4 -2 5 -3 6 -2 7 9 9 -2 10 6 11 -2 12 3 14 2 15 -2 17 -2
~lles 1 5 5 -4 7 4 9 -3 10 -2 12 2 14 -2 17 -2 18 8
~llig 14 2
~llin 4 8 7 4 8 -2 9 6 12 -2 16 -2 17 4 18 -7
~llo> 5 -2 12 3 14 -2 18 4
~llow 0 11 1 -4 2 -2 7 -2 9 -2 14 3
~llra 1 4
~lls> 0 -2 4 -2 6 -4 8 2 9 -4 10 -3 11 3 15 -3 16 7 18 4
~llt> 6 -2 9 7 10 -2 12 -4 14 -4 18 8
~llte 1 4
~lly> 6 16 9 9 14 -16 16 -3
~lmas 13 4
~lmt> 1 2 16 -2
~loat 7 4 16 5 18 -3
~lobb 6 -5 14 5
~loch 7 -7 14 26 18 -12
~lock 1 -2 4 -2 5 3 6 -2 8 2 9 -2 10 -3 11 -2 14 3 15 25 16 -3 17 -2 18 -10
~lode 1 2 9 19 14 -5 18 -8
~lol> 1 -3 4 3 8 3 14 -2 16 3 18 -2
~long 1 2 2 -3 6 -2 7 -2 10 4 18 5
~lood 1 -3 9 6 10 4 16 -4
~look 2 -6 10 5 14 -3 18 8
~loor 3 -2 4 2 5 10 7 2 9 -3 10 -3 12 4 14 2 15 4 16 -3 17 3 18 -11
~loos 6 -4 9 3 14 5 16 -2 18 -2
~lord 3 -2 6 -3 9 3 16 3
~lose 0 -2 4 2 6 3 8 -2 9 -2 14 10 15 5 16 -5 17 3 18 -7
~losi 11 2 18 -2
~loss 2 -2 5 -2 8 5 14 -6 15 10 16 -2 18 3
~lost 6 -2 10 4 14 5 15 6 18 -5
~lots 14 -5 16 2 18 5
~lotz 18 4
~loud 8 -4 13 7 14 -2 17 14 18 -6
~love 5 -3 9 4 12 -7 14 -2 16 -2 18 16
~low> 0 9 2 -3 3 11 7 -3 11 -2 12 2 14 -2 16 4 17 -2 18 -11
~lowe 1 -6 2 -2 9 -2 13 2 15 -2 16 15
~lowi 0 11 7 -3 9 -4 16 6 18 -4
~lowl 13 4 18 2
~lpla 6 2 9 3 14 -3 16 3
~lrau 1 4
~lrea 5 2 9 -2 12 -2 14 5
~lsch 9 -2 10 -2 13 5 15 3 16 8 18 -4
~lte> 1 4 2 5 6 2 10 -6 16 3 18 -2
~lted 5 15 6 5 14 -6 18 -9
~lter 6 -2 7 -3 9 -2 10 9 14 3 16 -3 18 3
~ltes 9 3
~ltho 3 -2
~luck 9 -2 10 2 11 5 14 -2
~lue> 2 2 3 -11 4 10 10 4 17 3
~luft 1 2 11 2
~lug> 9 4 10 5 13 -3 18 -2
~lumb 5 -2 8 -2 9 -3 16 6 18 7
~lume 14 -3 16 -3 17 14
~lump 6 4 16 -3
~lung 1 3 2 -3 5 3 14 -2 16 -2 18 5
~lur> 2 13 9 -3 10 -2 15 4 17 -2 18 -5
~lush 7 -5 9 12 18 -2
~luss 7 -8 8 13 9 8 10 -2 14 -5 15 6 16 -3 18 -2
~lute 7 -6 9 13 16 -3
~lve> 0 2 9 8 11 2 14 -2 18 -4
~lyin 3 -2 4 9 6 -2 14 -7 16 11 18 -4
~mach 1 2 2 2 3 4 9 -3 10 -2 12 -4 13 14 14 -2 16 -2 17 -3 18 -2
~main 0 4 7 19 8 3 9 3 11 -2 14 -7 16 -3 18 -9
~make 0 2 5 -4 9 -3 12 6 13 -2 14 -4 15 13 16 2 17 -4
~maki 18 6
~mal> 1 -4 4 -5 10 3 14 -2 15 5 16 -2 18 7
~mall 1 -4 2 -2 10 2 14 5 18 5
~man> 1 3 4 3 6 -2 7 14 9 -3 10 7 11 -2 12 -4 13 2 14 -6 15 -2 16 -2 17 2 18 -6
~mand 3 4 5 -2 6 -2 11 -2 12 2 13 -4 18 7
~mann 3 -3 5 2 18 5
~many 2 2 3 -2 10 2 12 -3 18 5
~mark 3 2 6 -2 9 -3 12 2 14 2 18 6
~masc 13 9 17 -2 18 -4
~mat> 6 -2 8 -6 10 -2 14 36 16 -10 18 -9
~matc 9 -3 17 -2 18 12
~mati 18 3
~matt 3 -2 8 -3 9 2 14 9 16 -4 18 2
~may> 1 -11 4 -3 14 9 18 7
~mber 5 -3 6 -2 8 -2 9 -3 11 -2 15 -2 16 7 17 -2 18 9
~mble 14 3 18 3
~mbli 14 6 18 -3
~mbul 18 4
~mebo 4 2 6 -5 9 -2 10 -2 12 -6 14 2 15 4 16 10 17 -2
~med> 3 2 5 5 14 6 15 2 18 -7
~meet 9 -2 11 2 18 6
~mehr 6 8 7 15 10 -2 14 -6 16 -2 18 -3
~mein 2 -2 3 2 4 -4 6 -3 8 3 12 3 16 -2 17 2 18 5
~meld 0 2 1 3 6 -2 14 -8 15 7 18 3
~mell 0 7 9 -2 10 -3 11 2 14 -2 16 8 18 -6
~melt 7 -3 9 2 13 4
~memb 2 2 6 -2 18 5
~men> 2 2 3 13 7 -2 10 -3 14 4 15 -2 16 -7 17 -5
~mend 4 -2 12 2 16 -2 18 7
~meng 6 -3 14 -2 16 3 18 4
~ment 2 -2 5 -3 7 2 8 2 9 5 10 -2 14 5 15 -2 16 -2 17 -2
~meon 4 -2 5 -3 8 -2 9 -3 11 -2 12 3 14 6 15 7
~mer> 2 -2 3 -2 5 -2 6 -2 8 -2 9 -5 10 17 13 -5 14 -2 15 -6 16 5 18 7
~mern 0 9 9 2 16 -2 18 -4
~merz 4 2
~mes> 6 -2 7 4 8 -4 11 12 18 -6
~mess 3 8 7 3 9 -3 10 -2 14 -2 15 8 17 -2 18 -8
~met> 4 5 7 -3 9 2 12 -9 18 12
~mete 0 7 2 -4 9 4 10 3 16 -2 18 -2
~meth 0 3 5 -2 6 -3 8 -2 10 -3 11 -2 12 2 13 -3 14 -4 15 -2 16 4 17 12 18 4
~mgef 14 15 18 -9
~mich 3 3 5 2 9 -3 10 -2 11 -2 12 -3 14 -3 15 13 16 -2 17 8 18 -8
~mier 2 -2 5 5 6 -3 10 -5 12 -3 16 14 18 -3
~miet 18 2
~mili 1 -2 6 2 12 2 14 -8 16 -3 18 12
~min> 3 -4 5 4 9 4 12 -5 14 -2 16 2 17 -2 18 10
~ming 1 4 4 4 5 4 7 10 9 -4 12 -3 14 -3 15 -3 16 4 17 -2 18 -8
~mini 4 2
~minu 0 -2 3 2 5 2 7 -6 9 -6 10 2 15 2 16 -2 17 2 18 8
~mir> 0 4 2 15 4 3 6 -3 9 -5 10 -5 11 -2 13 -9 16 -4 17 -2 18 14
~mirr 2 -6 5 -4 6 -3 10 6 12 4 14 4 16 -2 18 5
~misc 2 2 9 22 14 -8 18 -8
~miss 3 2 6 9 8 -3 9 -2 10 -3 14 12 15 -2 16 -4 17 -2
~misu 12 2 14 -2 18 6
~mit> 0 -6 1 4 3 2 6 -2 8 5 10 -2 11 -6 14 -6 15 3 18 11
~mitb 7 5 14 -2 18 5
~mitt 6 2 10 -3 14 -2 17 7 18 4
~mkas 2 -4 10 -7 14 -2 16 21 18 -4
~mlun 1 3 2 -3 5 3 14 -2 16 -2 18 5
~mme> 1 -3 3 4 5 3 13 2 15 2
~mmed 5 6 14 -7 15 3
~mmen 1 3 2 3 6 -2 10 -2 14 2 15 -2 16 -4 18 4
~mmer 0 3 1 -2 2 -2 3 -2 4 2 5 -2 8 -4 9 -3 10 13 12 -2 13 -3 15 -2 16 -7 17 5 18 2
~mmin 14 -3 16 5
~mmlu 1 3 2 -3 5 3 14 -2 16 -2 18 5
~mmt> 2 4 3 -2 5 4 6 -3 7 4 8 4 9 2 10 -5 11 -3 12 2 13 3 14 2 15 -2 16 3 17 -3 18 -7
~mned 6 2
~mney 3 -2 6 5 18 -2
~mobe 7 -2 10 -2 14 -4 15 -3 16 -2 17 16 18 3
~mobi 0 3 7 2
~moke 1 -6 2 -2 6 -2 14 -2 15 11 16 5 17 -2 18 4
~moki 1 2 16 3
~mona 8 -2 9 3 14 -4 16 5 18 3
~mond 1 -4 8 4 12 4 14 -3 15 -3 16 -2 18 6
~mono 0 2
~mont 3 -2 5 -3 6 -2 12 7 14 -2 15 -3 17 -5 18 12
~more 2 2 5 -2 8 2 12 -3 14 -2 18 8
~morg 5 -2 6 4 9 3 11 2 12 2 14 -2 15 -2 16 -6 18 5
~morn 0 3 3 -2 7 -3 9 7 14 -4 18 2
~morr 1 2 12 2 13 -2 16 -3 18 5
~mors 6 -10 14 16 16 -4
~most 11 12 18 -6
~moth 4 -2 5 3 9 2 11 4 12 2 14 -2 16 -2
~moul 14 12 16 -2 18 -8
~move 5 4 18 4
~movi 9 -2 18 5
~mpan 2 -3 14 -2 15 -2 17 3 18 5
~mpe> 1 4 2 9 4 -2 7 -3 9 2 10 3 12 -5 14 -2 18 -2
~mped 14 -3 16 4
~mpel 9 -3 10 18 14 -12 16 5 17 3 18 -5
~mpfa 10 24 14 -2 18 -17
~mpfe 6 2 13 2 14 -3 18 5
~mpin 7 3 9 -2 16 -2 17 9 18 -4
~mple 6 2 7 2
~mpty 5 -4 9 7 12 3 18 -3
~much 1 4 6 3 8 -3 9 2
~muhe 18 6
~mull 1 5 7 -2 9 -5 14 -3 16 14 18 -3
~muss 5 -2 6 3 9 8 10 -2 12 5 14 17 15 -2 16 -2 17 -2 18 -19
~mutl 2 2 4 3 5 -2 14 2 18 2
~mutt 11 2
~nach 0 3 3 -3 4 -4 6 2 7 -3 9 3 10 -2 14 -3 15 -2 16 -3 17 16 18 -2
~nage 3 -6 17 13 18 -3
~nahm 11 2 18 2
~nall 17 5 18 -2
~nan> 7 -2 17 9 18 -4
~narz 18 2
~nass 14 2
~nate 8 -2 9 3 14 -4 16 5 18 3
~nau> 14 -4 18 7
~nbei 12 2 18 7
~nce> 6 5 7 4 8 -5 9 4 10 -2 11 -2 14 9 15 -3 17 -3 18 -2
~nch> 6 4 14 6 16 -4
~nche 0 2 1 -2 6 9 14 -11 16 13 18 -5
~ncil 18 4
~ncre 6 -8 14 6 16 7
~ncy> 18 3
~nday 1 -4 8 4 12 4 14 -3 15 -3 16 -2 17 2 18 6
~nde> 1 3 6 6 14 -3 15 -2 16 -3
~nded 2 -3 10 2 15 -2 17 3 18 5
~ndel 0 7
~ndem 6 2
~nden 1 2 2 -3 5 3 9 -2 14 -2 15 9 16 -4 17 9 18 -5
~nder 1 -4 3 -2 5 -2 6 12 7 6 9 -7 11 -2 14 3 15 -4 16 -4 18 3
~ndes 11 2 18 2
~ndic 9 4 16 -2
~ndig 0 2 3 -2 5 -4 6 -2 7 -3 9 -4 15 2 17 8 18 8
~ndin 0 3 1 2 4 8 5 -3 6 -2 12 6 14 -5 15 -3 16 -5 17 -3 18 7
~ndle 1 2 2 -3 5 9 14 -6 18 2
~ndli 1 5 12 4 15 -2 17 5 18 -4
~ndlo 3 -2 6 -3 9 3 16 3
~ndlu 18 2
~ndly 5 5
~ndni 3 3 10 -2 14 -2 18 3
~ndow 5 -2 6 6 16 2 18 -3
~ndry 13 16 14 -2 18 -7
~nds> 3 -3 5 -2 7 3 9 2 12 5 14 -3 17 4 18 -2
~ndun 0 -4 13 9 14 -2 18 4
~ndwe 11 3 15 -2 18 3
~ndy> 5 2 11 2 12 -2 14 -2 18 5
~near 1 -3 4 -2 6 -3 8 2 14 3 16 3 18 6
~nebe 0 2 2 -2 5 -4 7 -2 8 -2 14 6 16 -2 17 7
~nect 7 -4 18 5
~ned> 3 -2 5 -4 6 2 10 -3 12 2 17 -2 18 12
~need 2 -3 7 -3 8 4 9 11 10 3 12 -2 13 -3 14 5 17 -3 18 -8
~nehm 16 -2 18 8
~neig 1 -7 5 -2 7 2 12 4 14 -6 15 -10 16 5 17 13 18 5
~nein 3 -3 7 2 9 -3 16 -2 18 9
~nell 1 2 10 -2 13 2 14 -3 16 -3 18 9
~nem> 0 9 3 4 6 -4 7 -6 8 10 14 -2 15 2 16 -6 18 -4
~nen> 3 -2 6 -2 7 -4 9 5 10 7 12 4 14 -2 15 -2 16 -2 17 -5 18 4
~nend 10 2 17 2
~ner> 3 4 4 5 6 -2 9 2 11 7 14 -6 16 -2 17 -2
~nes> 1 -4 6 -4 14 2 16 13
~nesd 18 5
~net> 2 -7 6 9 9 2 10 7 14 -2 18 -5
~nett 2 2 4 3 5 -2 14 2 18 2
~neu> 16 -5 18 7
~neue 6 -2 14 -5 15 4 16 -2 17 2 18 12
~neve 2 3 6 -3 7 -3 9 -3 10 -3 13 -2 14 16 15 4 16 -3 17 -2 18 -2
~new> 2 -5 6 -2 7 -2 9 3 10 4 12 -7 14 8 15 6
~news 3 -8 6 -3 14 2 16 2 18 17
~next 1 6 14 -5 15 -2 18 4
~ney> 3 -2 6 5 18 -2
~nfac 5 2 16 -2 18 4
~nfah 5 -2 7 -2 9 10 12 2 14 -6 18 2
~nfal 14 -4 18 6
~nfor 5 5 6 -3 12 -3 14 3 18 3
~ngab 3 2 17 2
~ngan 6 2 8 -5 14 3 16 4 18 3
~nge> 0 -2 1 8 2 -2 9 -6 11 -2 18 6
~ngeb 8 -2 9 2 14 5
~ngef 1 -3 4 4 14 7 16 -2 18 -3
~ngeg 3 2
~ngeh 7 3 18 3
~ngek 5 5 14 3 18 -3
~ngel 2 2 6 2 14 -3 15 7 18 -2
~ngen 3 2 5 4 6 -3 7 -3 9 2 10 -3 11 11 14 -6 17 -2
~nger 3 12 4 -2 8 -2 9 -2 10 4 14 -2 15 4 16 -2 18 -5
~nges 5 -2 6 -2 8 4 9 4 12 2 14 -5 15 -2 16 -4 18 10
~ngin 1 17 2 3 5 2 6 3 9 -2 10 -3 13 -2 14 -3 16 -3 17 -5
~ngli 6 11 14 -5 16 -4
~ngs> 2 -3 10 3 14 -7 16 -2 17 9 18 7
~ngsk 2 2
~ngst 3 8 8 7 14 -4 18 -5
~ngt> 5 -2 9 -2 10 -3 12 8 14 -6 15 -2 18 9
~nhau 1 8 6 -3 8 -2 9 -2 14 -2 16 5 18 3
~nice 6 2 7 3 14 -4 18 2
~nich 2 -2 5 2 9 2 11 5 12 2 13 5 14 -4 15 -2 17 -2 18 -2
~nie> 6 -3 7 -3 9 2 14 2 16 2 18 3
~niem 6 -3 12 2 14 2 16 -2 18 5
~nife 3 -5 9 2 15 2 17 -4 18 9
~nige 6 -2 12 -3 14 2 16 3
~nigh 1 -5 2 -5 5 -2 7 -3 9 6 10 14 11 -2 13 -2 14 -6 15 -3 16 -4 17 26 18 -14
~nigu 18 2
~nine 14 -3 16 3
~ning 0 4 1 -3 3 -2 6 13 10 3 14 -5 15 -2 16 -7 17 4 18 -4
~nis> 3 3 10 -2 14 -2 18 3
~nist 1 9 2 16 9 -2 14 -6 15 2 16 -2 18 -13
~nitt 14 8 16 5 18 -7
~nitu 1 -2 14 -8 16 10 18 8
~njur 4 7 6 -2 9 -3 11 2 14 -2 16 -3 18 5
~nke> 5 13 9 -3 14 -10 15 -2 16 -3 17 -2 18 18
~nkel 3 -3 7 -2 10 26 14 -3 18 -10
~nken 2 4 5 2 12 -3 15 -5 18 4
~nkle 9 6 16 -6
~nkom 0 3 18 3
~nkos 2 -2 5 -4 10 2 11 2 14 -2 18 5
~nks> 0 2 1 -3 3 -2 12 2 14 -2 15 -2 16 2 18 13
~nkt> 0 -3 6 7 11 -2 12 -2 14 -2 15 3 16 5 17 -2 18 -4
~nkti 13 4 18 -2
~nlam 2 3 7 -3 10 2
~nlin 6 2 14 -2 18 3
~nly> 2 -3 5 -4 6 4 7 -7 9 3 11 11 12 3 14 -3 18 -3
~nmal 1 -4 9 2 18 8
~nmen 8 2 14 -2
~nne> 7 -2 16 11 18 -4
~nnec 7 -4 18 5
~nnen 4 2 6 4 7 -2 9 19 13 -2 15 -2 16 -6 17 -2 18 -8
~nnin 0 7 10 -2 14 -2 16 -3 17 8 18 -2
~nnot 4 3 14 -2 15 5 18 -3
~nnt> 1 9 10 7 13 -3 14 -2 16 -2 18 -4
~nnte 1 4 6 2
~nnze 14 -2 15 3
~nob> 0 7 6 -2 11 4 13 2 14 -2 18 -3
~nobo 5 2 16 3
~noch 2 -3 6 4 7 -2 9 -3 10 6 11 -2 13 -2 14 -5 15 -2 18 9
~nois 5 -4 12 8 17 3 18 -4
~not> 0 -2 2 -3 4 9 10 13 12 2 13 -4 14 -5 17 -2 18 -7
~noti 0 2 5 -2 7 4 12 -6 14 -2 18 8
~noug 7 2
~now> 1 2 2 -2 3 6 6 -2 7 -3 8 -5 9 4 10 3 14 -7 15 -2 16 2 18 9
~noxi 0 2
~nres 4 -2 13 4 18 3
~nruh 11 2 18 2
~nsch 2 8 7 -8 9 4 10 -4 14 -8 15 4 16 -2 18 11
~nseh 1 2 7 -2 10 10 14 -2 15 -2 17 2
~nser 1 3 6 2 9 8 13 -4 14 -7 18 3
~nsib 14 -2 18 5
~nsid 5 -3 12 3 14 -3 16 2 17 -3 18 8
~nsiv 4 -2 13 4 18 3
~nst> 1 -2 9 -2 18 10
~nsta 4 -2 7 5 9 -2 10 -2 11 -2 13 3 14 -4 15 4 16 -2 17 4 18 3
~nste 7 -2 9 3 14 -3 16 5
~nstu 6 5 14 -3
~nsur 1 -3 7 5 18 4
~nswe 5 5 7 -2 10 -2 12 -2 16 -2 18 7
~ntag 3 -5 6 -2 7 2 9 -2 17 8 18 2
~ntai 7 17 9 12 10 -2 14 -3 17 -2 18 -13
~nte> 1 4 6 2 14 10 15 -2 16 -2 18 -4
~nted 4 2 7 3 14 -2 16 -4 18 5
~nten 6 -2 8 17 9 -2 14 -3 15 -4 16 12 17 2 18 -12
~nter 0 -2 1 4 2 -2 4 -3 7 7 9 -2 10 -2 14 -3 15 4 16 -2 17 -2 18 3
~nth> 5 -5 12 6 14 -3 15 -3 18 6
~ntil 1 -3 2 -2 7 3 9 2 14 -4 17 5 18 2
~ntio 3 -2 14 2 18 3
~ntis 4 4 9 -2 14 -2 16 2
~ntme 18 5
~nto> 1 -2 3 12 6 -2 7 5 8 6 9 -7 16 2 18 -7
~ntra 6 8 8 -7 9 -2 10 -2 14 10 15 -4 16 4 18 3
~ntry 8 3 14 -2 15 8
~nts> 0 2 3 4 18 -3
~ntsc 18 6
~ntur 7 -3 14 6
~ntwo 7 3 11 -3 18 5
~nube 14 -5 18 6
~numb 9 -2 10 3 14 3
~numm 14 8 16 -5 18 5
~nung 0 -4 3 3 6 -2 8 6 9 -2 11 7 14 -2 15 -3 16 -4 18 2
~nur> 0 -3 6 7 7 -2 10 -2 11 2 13 6 14 7 16 -3 17 2 18 -9
~nute 0 -2 3 2 5 2 7 -6 9 -6 10 2 15 2 16 -2 17 2 18 8
~nwar 5 3 18 2
~nyon 4 3 8 -5 14 -3 15 -2 16 2 18 8
~nyth 9 3 18 2
~nze> 3 3 7 -2 10 -2 14 -2 18 2
~nzei 5 -6 12 6 14 -2 15 3
~nzen 7 -2 8 -3 9 8 13 3 14 -2
~nzer 17 -7 18 10
~nzig 4 2 5 3 14 -2
~nzt> 18 4
~oad> 0 3 4 5 6 5 7 3 9 -5 10 -2 14 6 15 -2 18 -7
~oard 5 -6 12 -2 17 -3 18 13
~oat> 4 11 18 -6
~oati 7 4 16 5 18 -3
~obby 6 -5 14 5
~obel 7 -2 10 -2 14 -4 15 -3 16 -2 17 16 18 3
~oben 1 3 6 2 14 2 17 5 18 -4
~obil 0 3 7 2
~oble 12 2 18 7
~obod 5 2 16 3
~och> 2 -3 5 -2 6 3 7 6 8 -2 9 -9 11 -2 13 -2 14 9 15 -3 16 4 18 3
~oche 1 -2 9 15 11 -2 15 -2 16 -2 18 -2
~ocht 5 -4 6 -2 18 9
~ock> 4 -3 5 -2 6 3 8 3 9 3 12 2 14 -7 15 21 16 -2 18 -11
~ocke 1 -2 5 5 6 5 10 7 11 -2 14 3 15 9 16 -3 18 -14
~ocki 14 3 15 -2 16 -2 18 8
~ocks 18 6
~odd> 6 -3 9 16 11 -2 14 -2 18 -4
~ode> 8 -5 11 7 18 2
~oded 1 2 7 5 9 9 16 -6 18 -7
~oden 1 5 9 -2 16 3
~ods> 9 3
~ody> 5 3 6 -5 8 3 9 -2 10 -2 12 -6 15 3 16 9 17 -2
~oela 3 -3 6 2 14 -2 18 5
~oes> 0 -2 1 3 2 -2 3 -2 4 4 5 -2 6 -2 7 -2 8 -4 10 13 13 -7 14 -6 15 -3 16 -2 17 5 18 9
~oesn 1 -2 2 -2 5 -3 8 5 9 2 10 -3 11 -4 12 7 13 19 14 -5 15 3 16 -2 17 -2 18 -11
~ofa> 1 -2 2 2 14 -3 16 6
~off> 1 -2 2 11 9 -2 13 -5 14 4 15 -2 16 -4 17 4 18 -5
~offe 0 8 1 -4 5 -3 6 2 9 -2 12 -7 14 -5 16 5 18 8
~offi 0 3 4 -2 6 -2 11 -2 18 9
~offn 11 3 15 2 18 2
~ofli 12 -2 13 3 14 -4 18 6
~oft> 9 4 16 -2
~ohl> 0 8 3 2 8 -3 10 -2 14 2 15 -3 17 -2 18 4
~ohle 8 -4 18 7
~ohne 6 -2 8 13 9 -3 12 2 13 2 14 -4 15 8 18 -8
~ohnu 0 -5 1 2 3 3 8 7 10 2 11 7 14 -7 15 -2 16 -4
~ohr> 7 7 14 -5
~ohrb 7 -9 14 5 18 7
~ohre 6 10 7 -3 10 3 14 -3
~oht> 14 -2 16 -2 18 7
~oil> 0 -10 3 -3 7 -12 11 12 14 -6 16 17 18 8
~oile 2 -2 7 4 9 5 11 9 14 -2 15 -2 16 -2 18 -5
~oin> 0 3 9 4 18 -4
~oing 3 2 9 -2 10 -8 11 16 14 -2 15 -2
~oint 18 5
~oise 5 -4 12 8 17 3 18 -4
~okay 6 3 14 3
~oke> 1 -6 3 2 9 -2 10 -2 13 -2 14 -2 15 9 16 4 17 -2 18 5
~oken 2 -2 3 -2 4 2 5 3 7 2 8 -5 12 -2 14 4 16 9 17 -2 18 -2
~oker 0 10 13 2 17 -5 18 -2
~okin 12 -2 16 11 18 -4
~oks> 2 -7 9 4 10 8 14 -3
~old> 2 -2 5 9 8 -2 9 3 11 5 14 -3 18 -7
~olda 3 -2 4 2 9 2 17 -4 18 2
~oldi 1 -10 4 2 6 8 8 2 14 -4 18 7
~ole> 0 2 2 -3 6 3 7 -3 9 2 14 19 15 -2 16 -4 18 -8
~olen 14 -3 17 7
~olic 6 2 7 2 9 -3 18 4
~olid 0 -4 8 4 14 -2 15 -3 18 4
~olit 18 3
~oll> 6 3 7 7 8 5 9 -5 10 2 11 -2 15 -4 16 4 17 -2
~olla 6 4
~olle 3 -2 7 -2 9 2 14 4 16 -5 18 8
~ollt 1 4
~olt> 6 2 8 -2 14 14 15 -3 18 -4
~oma> 2 -2 4 -2 5 17 14 -7 18 -3
~ome> 1 4 4 -2 7 3 9 -4 10 4 12 2 14 -2 17 -2 18 3
~omeb 4 2 6 -5 9 -2 10 -2 12 -6 14 2 15 4 16 10 17 -2
~omeo 4 -2 5 -3 8 -2 9 -3 11 -2 12 3 14 6 15 7
~omes 1 -4 7 6 8 -3 11 3 14 -2 16 4 18 -2
~omet 0 3 5 -2 6 -3 7 -2 8 -2 10 -3 11 -2 12 2 13 -3 14 -4 15 -2 16 4 17 12 18 4
~omin 1 5 7 6 9 -5 15 -2 16 2 18 -2
~omka 10 -9 14 -2 16 20 18 -4
~omme 2 3 3 2 6 6 7 -2 8 2 9 -2 10 -2 14 -6 16 -2
~ommt 2 -2 3 -2 5 5 6 -3 7 7 8 6 9 2 10 -3 11 -2 12 3 13 -2 14 -7 15 -2 16 2 17 -2
~omor 1 2 12 2 13 -2 16 -3 18 5
~ompa 2 -3 14 -2 15 -2 17 3 18 5
~ompl 6 2 7 4 14 -3
~onat 8 -2 9 3 14 -4 16 5 18 3
~onbr 1 3 18 -2
~oncr 6 -8 14 6 16 7
~ond> 3 -4 4 6 13 2 14 -7 16 2 17 -3 18 10
~onda 1 -4 8 4 12 4 14 -3 15 -3 16 -2 18 6
~one> 1 4 2 -2 3 3 6 3 9 -2 11 -2 14 -2 15 4 16 -3 17 -2 18 4
~oner 5 -2 12 2 14 -2 18 4
~ones 6 -4 16 15 18 -5
~ong> 2 -3 6 -3 7 -5 8 -2 9 2 10 17 11 -2 12 3 14 3 16 4 17 -2 18 -7
~onli 6 2 14 -2 18 3
~only 2 -3 5 -4 6 4 7 -7 9 3 11 11 12 3 14 -3 18 -3
~onne 6 4 7 -5 9 -3 16 7
~onnt 1 2 3 -4 6 2 15 -2 17 14 18 -6
~onox 0 2
~ons> 2 -2 3 -9 4 2 6 -3 10 -3 12 3 14 -2 16 12 18 6
~onsi 4 -2 13 4 18 7
~onst 0 -2 7 2 9 -3 16 2 17 6 18 3
~ont> 6 8 8 -5 9 -3 10 -3 13 2 14 7 15 -2 16 -2 17 6 18 -4
~onta 3 -2 6 -2 7 2 17 -6 18 7
~onth 5 -4 12 6 14 -4 15 -3 18 7
~onto 6 -2 10 2 14 -2 17 3 18 2
~ontr 17 2
~onwa 5 3 18 2
~ony> 1 -4 5 8 9 -2 10 -2 11 -2 13 2 14 -7 16 6 18 7
~onze 17 -7 18 10
~ood> 3 -2 4 2 9 -2 12 2 13 5 14 -4 15 -2 17 -3 18 11
~oode 7 5 9 9 16 -6 18 -5
~oods 9 3
~oof> 6 -5 7 -2 9 -2 11 -2 14 9 15 -2 16 3 17 3 18 2
~ook> 8 -2 10 -2 14 7 15 -2 17 -2 18 5
~ooke 0 10 13 2 17 -5 18 -2
~ooks 2 -7 9 4 10 8 14 -3
~ool> 7 2 16 5
~oom> 0 8 1 3 2 -2 3 -3 5 -2 6 -2 7 2 8 -3 10 8 11 -2 13 -8 14 9 17 -4 18 -2
~oon> 18 2
~oone 5 -2 12 2 14 -2 18 4
~oor> 5 3 9 -4 10 -3 11 -2 12 2 14 12 15 -4 16 -3 17 3 18 -4
~oorb 2 4 15 14 16 -2 17 -2 18 -7
~oors 5 11 6 -2 10 -2 12 2 14 -5 15 8 16 -2 17 6 18 -12
~oose 6 -4 9 3 14 5 16 -2 18 -2
~oot> 1 -2 6 6 7 22 14 -5 18 -13
~oote 11 -3 16 -2 18 6
~ootp 6 5 14 -3 16 -2
~ope> 6 2 8 4 14 -3 18 3
~open 5 -3 6 2 8 9 12 2 14 3 15 -5 16 -3 17 -2 18 2
~oper 2 18 5 -4 8 -4 12 4 13 -10 14 3 18 -3
~opf> 6 -3 7 -8 9 7 10 4 14 3
~opfe 9 9 16 -2 17 -2 18 -3
~opft 7 -2 9 13 14 -2 18 -5
~ophe 4 2 14 -2 18 2
~ople 1 -2 4 -2 5 -2 10 -2 12 3 14 2 16 2 17 2
~oppe 2 -6 10 12 13 -2 14 -2 17 -4 18 8
~oppo 5 3 11 3 14 -2 18 4
~ops> 6 -2 7 -3 9 4 11 3 12 2 13 4 14 -2 18 -2
~orag 9 3 14 -3 18 5
~oran 1 14 2 -3 16 -3 18 -3
~orau 18 6
~orbe 2 3 6 3 8 2 9 -4 10 -2 14 -5 15 11 16 5 17 -2 18 -6
~orce 3 10 8 -2 14 -5
~orch 1 -8 10 11 18 -2
~ord> 3 -2 6 -3 9 3 16 3
~orda 6 11 14 -7 16 -2 18 4
~orde 3 3 5 -2 6 -2 10 -4 12 5 16 9 18 -3
~ords 7 -3 9 2 14 5
~ore> 1 6 3 -2 4 -2 5 -6 9 -4 11 2 12 -3 14 -2 15 -2 16 -4 18 14
~org> 18 2
~orge 5 -2 6 4 9 2 11 2 12 2 14 -2 15 -2 16 -6 18 6
~orgo 1 5 12 15 14 -2 16 -4 17 -3 18 -5
~ork> 5 -5 7 3 10 18 13 -7 14 -2 18 -3
~orki 10 6 12 2 18 -3
~orks 7 -2 9 4 14 2 16 -4 17 -3 18 9
~orm> 4 2 7 5 14 -7 16 -2 18 5
~orma 8 -2 14 8 15 6 16 -6 18 2
~ormi 5 5 6 -3 12 -3 14 2
~orn> 8 -4 12 6 14 12 16 -6 18 -2
~orne 3 -3 4 -2 6 -5 9 2 10 2 14 4 16 3 17 -2 18 4
~orni 0 3 3 -2 6 3 7 -3 9 7 14 -5 16 -2 18 2
~orns 14 -2 16 2 18 5
~orpe 11 5 18 -2
~orri 1 5 3 -2 9 -3 17 9 18 -4
~orro 1 2 3 -18 9 2 10 5 13 -2 15 2 16 -3 17 2 18 15
~orry 18 3
~ors> 5 10 6 -2 10 -2 11 2 14 -5 15 10 16 -2 17 5 18 -14
~orsc 6 -10 14 16 16 -4
~orse 10 -3 13 3 18 8
~orst 3 2 9 -3 14 -2 16 -2 17 3 18 3
~ort> 5 -2 6 6 7 3 9 -6 10 -2 11 -3 14 -3 17 5 18 8
~orte 5 2 9 -2 12 -2 14 6
~orth 6 -3 7 -2 9 2 16 2 18 4
~ose> 0 -2 4 2 6 -3 8 -2 9 2 14 11 15 -2 16 -5 17 2 18 -2
~osed 5 2
~oses 14 -2 15 9 18 -6
~osit 5 3 11 3 14 -2 18 5
~oss> 0 6 2 -4 6 -2 8 7 9 -3 10 3 14 10 15 13 16 -2 17 -2 18 -22
~osse 6 2 7 -2 8 -3 9 3 10 2 14 -2 15 -4 16 -4 18 13
~ossi 10 16 14 -2 18 -6
~ost> 1 -3 5 4 6 -2 10 2 14 11 15 5 16 -3 18 -6
~oste 2 -2 5 -4 10 2 11 2 14 2 18 4
~oter 11 -3 18 6
~othe 2 -3 4 -3 11 2 15 -3 16 -3 17 2 18 6
~otho 4 -2 6 -3 14 21 18 -11
~otic 0 2 5 -2 7 4 12 -6 14 -2 18 8
~oto> 5 -2 7 2 9 -2 10 -2 11 5 14 -4 15 -2 16 -2 17 -2 18 14
~otpa 6 5 14 -3 16 -2
~ots> 1 -4 13 2 14 2 18 9
~otte 2 -4 6 6 10 -2
~otzl 18 4
~oud> 13 7 17 7 18 -7
~oudl 8 -5 17 8
~ough 0 3 2 3 5 -2 6 -2 7 10 9 -5 10 -2 13 -3 16 -2 18 3
~ould 2 -2 3 -5 4 -3 5 -4 8 -2 10 4 11 -2 12 -3 13 -2 14 17 16 -4 17 -2 18 10
~ounc 18 4
~ound 2 -3 3 -2 6 -4 10 3 15 8 17 2 18 -3
~ount 7 17 9 12 10 -2 14 -4 15 -2 16 -2 17 -2 18 -7
~oupl 18 7
~our> 1 -3 3 2 6 -5 7 -4 8 -3 9 3 11 4 12 2 15 -2 17 -2 18 8
~ours 1 -6 6 -5 9 -2 10 -2 14 -2 15 2 16 6 17 17 18 -5
~ourt 3 5 6 4 14 -3 17 5 18 -4
~ous> 10 2 14 4 16 3 18 -4
~ouse 3 -2 6 3 16 -2 17 -2 18 6
~out> 0 3 1 -4 5 2 6 7 7 2 9 -5 11 5 12 4 14 -10 15 10 16 -4 17 -2 18 -6
~outs 1 9 3 3 9 2 10 3 16 -3 18 -8
~ove> 5 -3 6 5 7 2 12 -3 13 6 14 -4 16 -6 17 5 18 3
~ovel 9 2 14 -2 18 5
~oven 1 2 2 16 4 -2 8 -2 10 -2 11 -3 13 4 18 -4
~over 1 -2 2 2 3 -3 5 -2 6 12 9 -6 10 2 12 2 15 -2 16 2 17 -2 18 -6
~ovin 9 -2 18 5
~owed 1 -3 2 -2 18 4
~owel 7 5 9 -3
~ower 1 -3 2 4 7 -10 9 11 10 5 14 -4 15 -2 16 13 18 -6
~owin 0 10 6 16 7 -4 9 -5 10 -2 14 2 16 4 17 -2 18 -11
~owly 13 4 18 2
~own> 1 -2 2 7 5 -3 6 4 7 -4 9 3 10 -4 12 5 14 4 16 -3 18 -6
~owns 7 6 14 -3 17 -2 18 8
~ows> 1 -2 11 5 12 5 13 3 15 -2 18 -4
~oxes 2 2 12 -2 13 2 14 -5 16 -2 18 11
~oxid 0 2
~paar 7 3 16 -2
~pace 4 -3 16 2 18 8
~paid 3 -2 7 -2 11 2 16 -2 18 4
~pain 7 7 14 3 16 -3 18 2
~pair 9 4 14 2 18 -4
~pake 3 -2 4 -2 6 3 18 6
~pane 6 10 14 -7
~pann 12 3 18 3
~pany 2 -3 14 -2 15 -2 17 3 18 5
~pape 6 2 7 2 9 -3 14 2 18 3
~parc 6 -3 9 -2 10 -2 11 -2 15 32 16 -3 18 -11
~pari 9 3 18 -4
~park 1 -6 5 -2 7 2 10 8 11 -2 14 5 15 -7 16 14 17 -3 18 -4
~parr 1 2 13 -3 16 2 17 -5 18 9
~part 1 -3 3 -5 5 -2 7 2 8 2 9 -2 17 -5 18 15
~pass 2 18 7 -3 9 2 13 -10 14 -2
~pate 7 2 9 -3 14 2 18 2
~path 4 -2 7 -3 9 5 14 2 16 4 18 -2
~patu 18 4
~pave 6 2 7 -2 9 2 14 5 16 2 18 -5
~pay> 7 -3 9 2 16 2 18 6
~pazi 8 2
~pboa 5 -4 12 3 14 -2 17 -3 18 7
~peak 10 -2 15 9 18 -3
~pect 2 -3 6 2 7 2 9 -4 10 7 14 -3 16 -2 18 4
~ped> 2 -12 4 2 6 -2 8 -2 10 13 11 -2 13 -2 14 10 17 -4 18 3
~peed 5 -2 12 2 14 -2 18 4
~pel> 6 3 9 -3 10 18 14 -12 16 3 18 -5
~pen> 5 -3 6 3 8 8 9 -2 12 2 14 5 15 -5 16 -5 17 -2
~pene 5 -5 6 4 12 2 14 -6 18 12
~penh 1 6 6 -3 8 -2 9 -2 14 -2 16 5 18 4
~pens 6 3 8 2 14 -3
~peop 1 -2 4 -2 5 -2 10 -2 12 3 14 2 16 2 17 2
~per> 2 24 5 -4 7 2 9 -3 10 -6 11 3 12 2 13 -8 16 -3 18 -3
~perr 9 -2 14 5 15 17 16 5 18 -16
~pers 4 4 5 2 12 -2
~pes> 2 -2 7 -2 9 15 10 -2 18 -4
~pet> 14 3 16 3 18 -2
~pete 14 6 18 -2
~pfan 10 24 14 -2 18 -17
~pfeh 6 2 13 2 14 -3 18 5
~pfen 6 3 9 9 16 -3 17 -2 18 -3
~pfla 6 2 9 -3 14 9 16 -2
~pft> 3 2 7 -2 9 13 14 -2 18 -6
~pfut 7 -3 9 4
~phal 14 7 18 -3
~phe> 4 2 14 -2 18 2
~phon 3 -3 7 3 9 -2 10 5 14 -3 15 6 16 -2
~phot 11 7 14 -3 18 6
~piec 14 -3 16 8
~piel 9 2 14 4 16 2 17 4 18 -4
~piep 0 2 13 4
~pige 16 8 18 -3
~ping 6 7 7 4 14 -8 16 -2 17 7 18 -5
~pinn 0 10 14 -2 18 -4
~pipe 0 8 2 -2 7 3 9 8 10 -2 17 -2 18 -7
~plac 2 -2 7 2 8 3 9 5 18 -2
~plan 3 2 6 3 9 -3 14 4 16 -2 18 3
~plas 2 3 6 -8 7 -2 9 2 10 -3 14 2 16 9 18 -2
~plat 1 -3 3 -3 6 -2 9 10 10 -2 14 2 16 9 17 -2
~play 2 -4 4 -2 6 -3 12 5 13 7 14 4 16 2 17 3 18 -6
~ple> 1 -2 4 -2 5 -2 10 -3 12 2 14 2 15 -2 17 2 18 5
~plea 2 -4 4 -3 6 -2 7 -3 8 -3 9 2 10 3 12 -2 16 2 17 2 18 11
~plet 6 2 7 3 14 -3
~plie 0 -3 14 -2 17 2 18 5
~plit 6 8 7 -9 9 9 14 -3 18 -2
~plod 1 8 18 -5
~plot 18 4
~plug 9 6 10 5 13 -3 18 -2
~plum 5 -2 8 -2 9 -3 16 6 18 7
~ply> 6 2 7 -4 8 -2 9 3 14 4 16 -3 18 7
~poin 18 5
~pole 2 -5 6 6 10 3
~poli 6 2 7 2 9 -3 18 7
~pond 4 18 10 -3 16 4 18 -8
~pons 3 -9 6 -3 13 3 14 -2 16 2 18 16
~popp 2 -16 10 18
~port 9 -3 12 -2 14 5
~posi 5 3 11 3 14 -2 18 5
~post 14 10 18 -4
~poth 4 -2 6 -3 14 21 18 -11
~pots 1 -4 13 3 14 -2 16 -2 18 9
~pour 7 -15 10 3 17 3 18 11
~powe 2 5 10 7 14 -2 18 -4
~ppe> 6 4 7 6 9 -3 10 -2 14 -2 16 -2
~pped 2 -13 4 3 6 -2 8 -2 10 13 11 -2 13 -2 14 12 16 -3 17 -4 18 3
~ppen 1 6 5 -4 6 4 9 -3 14 -6 15 -2 16 2 17 -2 18 11
~pper 2 12 9 -2 10 -7 14 7 18 -4
~ppin 6 8 7 2 9 3 14 -8 18 -2
~ppli 0 -3 14 -2 17 2 18 5
~ppoi 18 5
~ppos 5 3 11 3 14 -2 18 4
~ppt> 14 5 18 -3
~ppy> 2 3 10 2 12 -3 18 3
~pram 6 10 9 -2 12 3 14 -9 15 3 16 -3 18 6
~pray 7 -6 9 9
~prea 1 3 7 4 9 -3
~prei 2 -2 5 -4 7 6 10 2 14 -2
~pres 3 -2 5 9 9 6 11 2 12 -6 18 -2
~pric 6 2 9 2 13 2 16 -3 18 2
~prin 6 2 9 5 11 3 16 -6
~prit 7 -8 9 11
~prob 12 2 14 -2 18 7
~proc 7 3 14 -2
~prop 2 13 5 -4 6 5 8 -4 10 -2 12 4 13 -9 14 3 18 -3
~prud 7 6 9 -5
~pruf 15 4
~prun 6 4 10 -4 12 3 13 4 14 11 16 -6 18 -6
~psed 6 3
~psta 3 -3 7 2 14 -2 17 15 18 -6
~ptem 9 2 16 6
~pty> 5 -4 9 7 12 3 18 -3
~publ 18 4
~pudd 0 -2 7 -2 14 -3 16 14 18 -4
~pule 1 4 7 3 9 -3
~pulk 9 7 18 -3
~pulm 13 4
~punk 1 2 7 3 14 -3 18 5
~push 8 12 15 -5 18 -3
~put> 4 -3 6 -2 7 -2 10 5 12 6 14 8 15 -2 16 -3 18 -3
~putt 2 -6 8 -4 9 4 10 3 14 2 15 -2 16 6 17 2 18 4
~putz 6 6 18 -2
~qual 1 4 16 -2
~quea 14 11 18 -3
~rabb 0 4 4 2 15 3 18 4
~race 1 -12 16 -2 18 17
~rack 0 -2 1 2 2 -3 6 3 9 2 10 -3 14 7 15 8 16 -4 18 -7
~ract 17 3
~rad> 8 -5 9 2 11 3 14 -4 15 6 16 3 18 2
~rade 18 5
~radi 9 -3 11 15 14 -3 16 -4 18 -2
~radw 6 5 7 -3 9 5 14 -6
~raff 14 -3 16 8 18 2
~rage 0 -3 5 -3 7 2 9 -2 10 2 15 -2 16 7 18 3
~ragt 2 -4 14 10 16 7 18 -6
~raht 2 -3 14 4
~rail 4 -3 11 -2 14 11 16 -2 18 -3
~rain 2 3 5 2 6 10 7 -2 9 -4 10 -2 13 2 14 3 15 -2 17 -2 18 -4
~ral> 7 3 9 -3 14 6 16 -2 18 -2
~rall 7 7 18 -4
~ram> 6 11 12 3 14 -8 15 -5 16 -3 18 11
~ramp 4 -2 11 2 17 3
~ran> 2 3 6 3 14 -2 18 4
~ranc 1 -2 6 15 7 3 8 -6 9 -3 15 -4 16 9 17 -2 18 -2
~rand 1 9 6 -2 11 -2 15 4 18 -2
~rang 0 3 1 10 2 -3 3 14 8 -5 9 -2 14 -4 15 4 16 -4 17 -2 18 -6
~rank 9 -3 13 5 14 -2 16 6 18 5
~rann 1 2 10 4 18 -2
~rans 7 -7 9 5 10 11 14 -4 15 -9 16 -2 18 9
~rass 2 3 9 2 10 -3 16 3 18 2
~rate 4 2 9 14 10 -2 16 -2 18 -2
~ratt 3 5 7 -2 9 3 14 -2 16 7 18 -6
~rau> 3 8 12 3 17 -3 18 -7
~rauc 1 5 5 -2 6 -2 7 7 9 -6 10 -3 11 7 12 -2 14 -2 15 5 16 4 17 -2 18 -3
~raum 0 4 1 4 10 5 11 -3 12 -6 16 4 18 -4
~raus 7 2 8 6 9 -4 10 2 14 -3 18 4
~rbah 14 7 18 -2
~rbe> 6 -2 14 4
~rbei 1 -2 3 -3 8 2 9 -3 10 -2 12 2 13 -4 14 -5 16 11 18 5
~rbel 2 4 14 -3 15 15 18 -6
~rben 6 6 14 -4
~rbox 2 2 14 -2 15 5
~rbra 18 2
~rbru 7 -9 14 5 18 7
~rbst 16 2
~rcel 6 -3 9 -2 10 -2 11 -2 15 32 16 -3 18 -11
~rch> 1 -8 2 2 6 2 7 -3 9 -3 10 7 14 -3 16 -2 17 7 18 8
~rchg 6 2 10 4 14 4 18 -4
~rcom 2 3 10 -2 15 4 16 -2 18 -2
~rdac 6 11 14 -7 16 -2 18 3
~rday 10 -3 18 5
~rde> 1 -4 2 -2 3 6 8 6 10 -2 11 -3 14 8 15 -4 16 3 17 -2 18 -4
~rdec 14 -2 16 13 18 -5
~rden 1 -3 5 -3 7 -3 9 6 12 -2 13 -2 14 14 16 2 17 9 18 -16
~rder 5 -2 12 6
~rdge 0 11 12 3 18 -6
~rdos 4 6
~rds> 6 2 14 6 18 2
~rdst 7 -3 9 2 14 5
~rea> 18 4
~reac 0 3 5 13 7 2 8 3 14 -3 16 -3 18 -9
~read 7 3 9 -4 12 2 14 4 16 -2
~reag 9 -2 10 7
~reak 3 18 5 -4 6 7 10 -2 12 3 17 -2 18 -9
~real 2 2 6 -2 16 -2 18 5
~ream 4 7 5 5 7 9 9 -2 12 -3 14 -2 16 -2 18 -7
~reat 1 5 3 -3 4 3 9 3 14 -2 17 -3
~rebe 4 2
~rech 6 -3 10 -2 15 6 16 -3 18 4
~reco 12 2 18 4
~red> 1 -2 3 6 4 4 6 -3 9 -2 10 -2 12 2 14 -3 15 -2 16 -2 17 -2 18 6
~redi 6 3 18 3
~ree> 1 -2 7 -3 8 -2 9 3 10 -4 14 7 15 -2 16 5 18 5
~reed 1 2 9 3 15 -4 16 2
~rees 18 2
~reet 1 2 6 3 7 2 8 7 9 -2 14 -4 15 -4 18 2
~refu 3 -7 6 2 14 2 17 -5 18 11
~rega 5 -4 14 5
~rege 7 -5 9 12 16 -3
~regi 5 2 15 -3 18 5
~regn 6 10 9 3 14 -2 18 -6
~rehe 11 8 18 -5
~reht 0 13 13 -7 15 6 16 -2 18 -5
~rei> 1 2 5 3 10 -2 14 -2 16 -2 17 2 18 2
~reic 5 5 7 -3 12 -3 18 7
~reif 3 8 14 -2 15 3 17 -3 18 -4
~rein 0 2 12 -2 18 2
~reis 2 -2 5 -4 6 9 7 4 10 2 13 3 14 -6 18 -2
~reit 3 2 9 2 14 -2
~rekt 0 -2 1 4 5 3 14 -3
~rem> 6 3 16 -3 18 4
~remb 14 3 18 2
~reme 1 -4 2 2 6 -2 12 3 14 -2 18 8
~ren> 2 -2 3 -3 6 12 7 7 9 -2 10 -2 11 -2 16 -2 18 2
~renn 1 11 10 6 11 12 13 -4 14 -2 16 -2 18 -12
~rens 1 -3 8 -3 14 2 17 -2 18 6
~rent 3 -5 4 11 7 3 12 2 14 -4
~repa 9 7 12 2 14 4 18 -7
~repl 2 -2 8 -2 9 6 10 -2 14 7 16 -2 18 2
~repo 5 2 9 -3 12 -2 14 5
~repp 1 5 6 3 7 3 9 -4 14 -5 16 3 17 -2 18 3
~rer> 9 10 14 -3 18 -4
~rere 6 12 14 -6 18 -3
~res> 0 -2 1 2 2 2 5 7 9 -4 10 -2 12 -5 15 -2 16 7 18 2
~rese 4 -3 5 -4 12 4 18 6
~resh 9 -6 11 -5 18 12
~resi 18 2
~resp 4 14 10 -3 13 3 14 -2 16 -2
~ress 3 -2 5 8 7 3 9 4 12 -5 15 -2 16 -2
~rest 6 2 7 2 9 -4 10 10 13 -9 16 3 18 2
~rete 3 6 6 -8 14 6 16 6 17 -2 18 -5
~rett 6 -2 10 -2 14 11 16 5
~reue 7 3 11 -3 18 6
~reun 1 5 12 2
~rew> 6 8 7 -2 14 -7 16 5 17 2
~rfac 6 -4 9 2 13 3
~rfal 7 7 9 -2
~rflo 9 -3 16 7
~rflu 7 -6 9 13 16 -3
~rgab 0 3 14 -3 18 2
~rge> 2 6 6 -2 7 -2 9 3 16 7 18 -4
~rgef 16 2 18 -2
~rgen 5 -2 6 4 9 3 11 2 12 2 14 -3 15 -2 16 -6 18 8
~rges 5 -5 10 5 12 -9 16 -2 18 13
~rgot 1 5 12 15 14 -2 16 -4 17 -3 18 -5
~rhah 7 4 9 -5
~rhan 18 2
~rhau 5 -4 12 4
~ric> 10 5 18 -2
~rice 6 2 9 2 13 2 16 -3 18 2
~rich 1 -4 6 -2 7 -6 9 4 10 -2 14 24 16 -6 18 -3
~rici 9 2 16 3 18 4
~rick 6 12 14 4 18 -6
~rida 10 6 18 -4
~ridg 9 -3 11 -2 13 8
~rido 1 5 3 -2 9 -3 17 9 18 -4
~riec 0 6 7 -3 9 2 13 4 16 2 18 -5
~rieg 2 2 3 -2 7 4 13 -2 17 -4
~rien 5 5
~rier 9 2 13 3
~ries 2 -4 6 5 10 -2 14 -2 17 12 18 -5
~riff 3 8 4 -2 5 3 14 -2
~riga 14 -4 17 3 18 2
~righ 3 8 6 5 8 -3 9 -2 14 -4 16 -5 18 5
~rigk 0 3 10 2 16 -3 18 2
~rill 0 -2 3 -8 9 6 10 -2 14 -3 16 3 17 2 18 10
~rin> 0 8 3 -2 5 -2 12 3 14 -2 17 5 18 -6
~ring 0 -2 2 -5 5 -2 9 2 10 8 11 8 14 -4 15 4 16 -5 17 -3 18 2
~rink 7 -2 9 21 16 -7 18 -4
~rinn 2 2 4 3 5 -2 16 -2
~rip> 10 -2 14 19 16 -5 18 -5
~ripp 6 -2 7 2 8 -2 9 3 14 11 16 -5 18 -3
~rips 9 7 10 7 11 2 13 -3 18 -5
~risi 7 10 9 -8 18 4
~riss 2 3 6 -2 7 3 8 9 9 -4 10 -4 14 7 15 -3 16 -2 18 -4
~ritt 0 5 1 2 8 -2 13 4 14 2 18 -4
~ritz 7 -8 9 11
~rive 6 -2 7 -9 9 -4 14 11 15 -2 16 -2 17 2 18 12
~rked 1 -2 3 5 14 -2 15 -6 18 10
~rken 5 -2 6 4 14 -2 18 3
~rker 11 3 15 -3 18 4
~rket 3 2 6 -3 14 4 18 2
~rkin 10 5 12 2 14 -3 16 5 18 -4
~rkpl 1 -5 14 2 16 23 18 -15
~rks> 2 6 7 -2 9 3 10 -2 14 3 15 -6 16 -5 17 -3 18 12
~rkt> 4 2 18 2
~rlag 7 2 9 -3 14 2 18 2
~rlau 0 -2 1 -4 9 5 14 -2 15 2 16 2 18 3
~rlet 3 4 4 -4 14 5
~rlic 2 -2 10 4 14 4 18 -2
~rlie 4 -3 16 2 18 4
~rly> 1 -3 4 -2 8 -2 14 3 16 4 18 6
~rma> 12 -2 13 3 14 -4 18 6
~rmat 8 -2 14 9 16 -5 18 3
~rme> 0 3 11 7 18 -4
~rmie 5 5 6 -3 12 -3 14 2
~rmin 3 -4 9 4 12 -2 14 -2 16 2 17 -2 18 11
~rne> 10 11 14 -2 18 -4
~rned 6 2 11 2 14 -4
~rneh 16 -2 18 8
~rnen 4 -2 16 4
~rner 3 -3 6 -5 9 2 10 2 14 4 17 -2 18 5
~rnin 0 2 1 -4 3 -2 7 -3 9 5 10 8 14 -4 16 -2
~rnit 1 -2 14 -8 16 10 18 8
~rnme 8 2 14 -2
~rnst 14 -2 16 2 18 5
~rnt> 10 2
~road 0 3 4 5 6 5 7 3 9 -5 10 -2 14 6 15 -2 18 -7
~robl 12 2 18 7
~roch 1 -2 9 11 10 -3 11 -2 14 2 15 -2 16 -5 18 2
~rock 6 10 13 6 14 -2 18 -6
~roff 6 3 15 3 18 -2
~rohr 7 -4 9 2 10 3 17 6
~roht 14 -2 16 -2 18 7
~roke 2 -2 3 -2 5 4 7 2 8 -4 9 -2 12 -2 14 3 16 8 17 -2
~roll 8 5 9 -2 14 6 15 -3 18 2
~rom> 2 2 3 -3 6 -6 7 12 8 -2 9 -5 10 2 14 8 15 -2 16 2
~romk 10 -9 14 -2 16 20 18 -4
~rong 6 -2 7 -4 8 -2 9 2 12 5 14 6 16 6
~ront 5 -2 6 13 8 -4 9 -4 10 -2 15 -2 16 2 17 9 18 -6
~roof 6 -5 7 -2 9 -2 11 -2 14 9 15 -2 16 3 17 3 18 2
~room 0 8 1 3 2 -2 3 -3 5 -2 6 -2 7 2 8 -3 10 8 11 -2 13 -8 14 9 17 -4 18 -2
~root 14 9 16 -3 18 -3
~rop> 4 2 6 9 14 -6 16 -3 17 2
~rope 2 18 5 -4 8 -4 12 4 13 -10 14 3 18 -3
~ropf 9 4 16 -2
~roph 4 2 14 -2 18 2
~ropp 2 -4 6 2 10 -2 14 -2 18 7
~rops 7 -3 9 4 11 4
~ror> 2 -6 5 -4 6 -3 10 6 12 4 14 4 16 -2 18 5
~ross 2 -3 6 2 9 -2 10 15 14 -3 16 -4
~rot> 6 -5 13 -3 14 -2 15 6 16 7 17 -5 18 7
~roth 2 -3 10 2 15 -2 17 3 18 5
~rott 2 -4 6 5 9 3 10 -2 14 -3 18 4
~roug 2 4 5 -2 6 -2 7 10 9 -7 10 -3 14 2 16 -3 18 4
~roun 5 3 6 -6 10 3 11 2 12 -4 14 6 15 4 18 -4
~rous 10 2 14 4 16 3 18 -4
~row> 1 2 3 -18 9 2 10 5 13 -2 15 2 16 -3 17 2 18 15
~rown 1 -3 2 4 7 -5 9 6
~rper 11 5 18 -2
~rpet 14 3 16 2 17 3 18 -2
~rply 6 3 16 -2 18 2
~rrac 1 -12 16 -2 18 17
~rrad 8 -5 14 4 15 8 16 3 18 -3
~rrei 5 2 11 2 12 -2 14 -2 16 -2 18 5
~rren 3 -2 6 3 15 7 16 -2 18 -2
~rres 6 2 7 2 9 -3 18 4
~rrid 1 5 3 -2 9 -3 17 9 18 -4
~rrie 2 -4 6 6 10 -2 18 5
~rror 2 -6 5 -4 6 -3 10 6 12 4 14 4 16 -2 18 5
~rrot 1 2 13 -3 16 2 17 -5 18 9
~rrow 1 2 3 -18 9 2 10 5 13 -2 15 2 16 -3 17 2 18 15
~rrsp 1 4
~rrt> 14 4 15 19 18 -13
~rry> 1 -2 4 2 5 3 8 7 12 -3 15 -3 16 2 18 -3
~rsam 1 3 2 -3 5 3 14 -2 16 -2 18 5
~rsch 6 -8 9 2 14 16 16 -5
~rse> 10 -2 13 2 18 10
~rsic 1 -3 7 -4 9 -2 14 -2 18 15
~rson 4 4 5 2 12 -2
~rspa 18 4
~rspu 1 4
~rst> 0 -5 7 7 9 -4 11 -2 13 4 14 3 16 -2 18 3
~rsta 3 4 9 -3 10 -2 14 -5 16 -2 18 10
~rsto 6 8 9 12 14 -8 18 -5
~rstu 2 2 5 2 12 14 16 -4 18 -7
~rtag 3 2 5 2 7 2 9 -3 12 -3 14 2 16 -2 17 -4 18 6
~rtai 1 17 14 7 16 -2 18 -10
~rte> 1 2 2 -2 3 -2 5 3 6 2 8 -2 16 -3 18 8
~rted 5 2 9 -2 12 -2 14 6
~rtei 18 2
~rten 1 -2 3 -8 9 7 14 -2 18 12
~rthd 2 3 10 2 12 -3 18 3
~rthi 6 -3 7 -2 9 2 16 2 18 4
~rtic 6 2 14 -2 18 3
~rtig 5 5 9 -3 18 4
~rton 1 6 2 -3 10 -7 16 12 18 -4
~rts> 12 7 14 -3 16 3 17 -2 18 3
~rtur 8 -6 13 3 14 8 18 -2
~rty> 0 2 1 -3 3 -5 13 3 14 6 16 -4 17 -5 18 12
~rubb 1 2 6 -4 13 -2 16 11 18 -2
~rubu 9 2 15 -2 18 2
~ruch 0 -5 1 2 7 -7 13 4 14 3 16 -3 18 11
~ruck 6 -2 7 6 9 -10 11 -2 14 -5 15 -3 17 12 18 6
~rude 7 6 9 -5
~ruf> 2 -2 11 -2 15 2 18 7
~rufe 18 3
~ruft 1 3 3 -2 5 4 12 -2 14 -2 15 4 18 -3
~ruh> 18 3
~ruhe 2 2 9 -2 10 -2 12 -2 14 -2 15 2 16 -2 17 14 18 -4
~rum> 9 2 10 -2 11 -2 15 -2 16 16 17 -2 18 -7
~rumb 14 6 18 -3
~run> 0 2 9 7 12 3 16 -2 17 2 18 -8
~rund 18 5
~rune 10 -4 14 13 16 -2 18 -3
~rung 1 -2 6 -3 7 -4 9 -3 10 2 11 2 12 3 13 2 14 9 15 -4 16 -3 17 6 18 -3
~runn 7 -2 9 18 10 -2 14 -3 16 -2 17 7 18 -7
~runt 6 3 7 14 9 -3 14 -4
~rurt 18 2
~russ 1 6 14 -3
~rust 14 8 18 -4
~rve> 0 -3 3 2 7 2 9 2 14 -3 18 3
~rvic 8 -2 11 3 12 4 14 3
~rvin 6 2 12 2 14 -2 15 -3 18 7
~rwag 12 3 16 -3 17 2 18 6
~rwal 14 -2 16 -2 17 3 18 4
~rweh 1 4 9 2 14 -2 15 -2
~rwel 1 -6 2 -6 10 6 16 8
~rybo 1 3 5 5 11 2 12 -3 18 3
~ryer 2 -4 13 9 18 -2
~ryon 3 -2 12 2 18 7
~ryth 1 10 2 -3 4 -6 7 -2 18 4
~rywh 0 -2 4 2 16 10 18 -4
~rzel 6 2 14 4 18 -3
~rzen 6 -3 14 4 18 4
~rzge 6 5 14 -3
~rzim 14 2 18 -2
~rzli 10 3 14 -2 18 4
~rzt> 2 -2 4 7 6 3 14 -4
~sade 6 2 16 3 18 -2
~safe 15 -2 18 4
~sage 7 5 18 3
~said 1 2 4 2 12 2 13 -2 16 -2 18 4
~same 0 -2 18 4
~samm 1 2 2 -3 5 5 6 -3 7 -3 13 3 14 -5 18 9
~sass 2 2 4 3 5 -2 14 2 18 2
~sast 14 2 18 6
~satu 10 -3 18 5
~saw> 4 -6 8 -3 14 11 15 -3 18 4
~says 6 2 7 8 11 -2 14 -2
~sban 0 3 3 -9 10 8 17 2 18 4
~scar 3 11 14 -3 18 -3
~sch> 6 -9 9 -3 14 21 15 7 16 -6 18 -5
~scha 2 5 8 -2 9 -4 10 3 12 -2 14 14 16 -5 18 -3
~schb 9 23 14 -8 18 -8
~sche 4 2 6 3 7 6 9 -8 11 -2 12 -6 14 -10 15 5 17 -2 18 12
~schi 5 -2 6 -2 9 2 10 -2 13 5 14 8 16 6 17 -2 18 -8
~schk 5 2 7 -6 9 8 13 4 18 -3
~schl 1 -2 3 -2 4 -2 5 -3 6 -2 7 -6 8 10 9 3 10 -2 11 -2 14 2 15 6 16 -4 17 8 18 -4
~schm 10 -5 13 5 14 -3 16 15 17 -2 18 -7
~schn 9 -2 10 -3 14 2 15 -2 16 8
~scho 0 6 1 -2 5 -2 7 3 9 -3 10 -2 11 -2 12 3 14 -3 15 -2 16 5 18 2
~schp 14 2 18 2
~schr 13 4 14 -4 15 -2 16 6 18 5
~scht 0 4 9 9 10 2 12 2 15 2 17 -2 18 -11
~schu 3 2 8 10 10 -2 12 -2 14 -10 18 10
~schw 0 6 1 7 6 -2 7 -3 8 -5 11 -2 14 16 15 -2 16 -5 17 -2 18 -5
~scoo 11 -3 18 6
~scre 4 6 5 5 6 8 12 -3 14 -4 16 -2 18 -6
~sday 18 8
~seco 3 -4 9 -3 13 2 14 -6 17 -2 18 13
~sed> 6 12 9 3 14 -7
~see> 1 6 2 10 3 -2 10 -6 11 5 14 -3 16 -4 18 3
~seem 7 6 9 -2 14 -2 16 2
~seen 4 -3 13 2 16 -2 18 7
~sees 3 -3 6 2 8 -3 14 12 15 -2 17 -2 18 2
~sehe 0 -2 1 3 7 -2 12 2 14 -3 15 -2 16 -2 18 10
~sehr 3 -2 6 -6 8 -2 10 -4 12 4 13 3 14 -4 16 5 18 14
~sein 1 -3 6 5 9 -3 10 -2 12 5 13 2 14 -6 18 8
~seit 6 -2 9 4 11 -2 12 2 14 -5 15 -3 16 12 18 -3
~sel> 1 2 8 14 11 -2 14 -3 15 9 16 -3 18 -10
~selb 1 -3 9 -2 14 2 18 5
~self 15 19 18 -13
~seme 5 -2 7 5 9 7 14 3 15 -2 16 -3 17 -2
~sen> 5 -5 6 2 8 5 10 2 13 -4 14 -6 15 -5 16 2 17 -2 18 12
~senk 5 2 6 10 9 -3 12 -2 14 3 15 -4 16 -2
~sent 3 -2 10 8 14 -2 17 2 18 -2
~sept 9 2 16 6
~ser> 7 4 8 -2 9 12 10 -2 11 9 14 -4 15 2 16 -5 17 2 18 -14
~sera 3 4 7 -7 9 5 14 7 15 -2 16 -2 18 2
~sere 6 2 9 9 14 -7 18 4
~serf 9 -2 14 6
~serh 7 4 9 -5
~serv 4 -3 8 -2 11 3 12 3 14 2 18 5
~ses> 6 3 14 2 15 7 16 -2 18 -2
~seve 7 3 9 -3 14 6 16 -2 18 -2
~sewe 7 -3 9 19 14 -4 18 -4
~sgan 6 2 8 4 14 -2 16 -2
~sgef 10 3 11 4 14 -2
~sger 0 -4 8 10 13 5 15 -3 18 -3
~shak 6 -3 12 9 17 3 18 -5
~shar 6 4 14 -3 16 -2 18 5
~shba 0 -2 9 8
~she> 4 8 7 2 14 -3 16 -3 17 -7 18 8
~shed 1 2 8 3 9 -2 10 -2 14 6 15 17 16 -3 18 -13
~sher 0 -5 1 -2 9 -2 10 -3 13 14 14 3 15 12 16 -2 18 -9
~shes 2 -5 7 -3 8 10 9 2 10 3 11 2 13 4 14 -3 15 -5 18 -2
~shin 0 -2 1 3 2 3 7 6 9 -6 10 -2 13 5 18 -3
~shoc 13 2 18 2
~shoe 3 -6 6 2 14 -3 16 -3 17 -4 18 21
~shop 0 -2 17 2 18 3
~shou 9 3 14 3 17 6
~show 7 -12 9 15 11 3 12 4 13 3 14 -2 15 -2 18 -4
~shut 5 10 8 5 17 7 18 -11
~shwa 10 -2 13 8 18 -2
~sibl 14 -2 18 7
~sich 0 4 1 -2 5 -2 6 7 7 -6 9 3 11 3 14 4 15 -2 16 -3 18 -4
~sick 14 2
~side 1 5 3 4 6 -4 7 -6 9 10 14 -5 16 6 17 -3 18 -4
~sie> 0 6 4 5 10 -4 12 -2 15 -2 16 -3 17 -2
~sieh 1 11 9 3 18 -6
~sign 4 -3 6 2 9 -3 10 10 11 -2 14 14 15 -2 16 6 17 -2 18 -12
~sin> 0 -2 7 4 9 3
~sinc 6 2 7 4 9 10 12 2 14 -7 18 -6
~sind 3 -7 5 -3 7 -2 10 3 14 3 16 -5 18 14
~sing 0 6 5 6 7 4 8 -3 9 -6 10 9 12 -5 13 -6 14 13 15 -4 16 -3 17 -5 18 -4
~sink 7 4
~sis> 4 2 14 -2 18 4
~site 5 3 11 2 16 -2 18 7
~sitt 18 5
~sitz 12 -2 18 2
~sive 4 -2 7 3 13 4 18 2
~six> 5 -6 17 3 18 7
~sks> 14 -4 17 3 18 2
~slab 6 15 14 4 16 -3 18 -8
~slam 5 5 15 -2 17 8 18 -4
~slan 17 -7 18 10
~slat 6 5 14 4 18 -5
~slee 14 4 16 -2 17 -7 18 6
~slei 0 2
~slip 4 6 9 -4 16 5 18 -2
~slow 10 2 13 3
~smal 1 -4 2 -2 4 -4 10 2 13 2 14 4 18 8
~smel 0 7 9 -2 14 -2 16 8 18 -7
~smok 1 -4 2 -2 6 -2 13 -2 14 -2 15 10 16 7 17 -2 18 3
~snt> 2 -2 8 5 9 2 10 -2 11 -4 12 4 13 18 14 -5 15 3 16 -2 17 -2 18 -11
~sock 1 -3 2 2 10 12 18 -3
~sofa 1 -2 2 2 14 -3 16 6
~sold 1 -8 3 -2 4 4 8 2 9 2 17 -4 18 9
~soll 6 3 7 4 9 -3 10 2 11 -2 15 -2 16 -2 18 5
~some 2 -2 5 -3 6 -5 8 -2 9 -3 10 -3 11 -2 13 -2 14 3 15 6 16 9 17 4
~son> 4 3 6 -5 11 3 12 -2 18 5
~sons 0 -2 7 2 9 -2 16 2 18 6
~soon 5 -2 12 3 14 -2 18 5
~sorr 18 3
~soun 3 -2 5 -2 12 6 14 -4 15 9 17 -2 18 -4
~spac 4 -3 16 2 18 8
~span 12 3 18 3
~spar 2 7
~spat 7 2 9 -3 18 6
~spaz 8 2
~spea 10 -2 15 9 18 -3
~spec 2 -3 6 2 7 2 9 -3 10 8 14 -2
~spee 5 -2 12 2 14 -2 18 4
~sper 9 -2 14 5 15 17 16 5 18 -16
~spha 14 10
~spie 5 -5 9 2 10 -2 12 7 14 3 17 4 18 -4
~spin 0 10 13 3 14 -2 18 -5
~spla 2 -3 3 -4 4 -2 7 -3 12 5 13 10 18 3
~spli 6 8 7 -9 9 9 14 -3 18 -2
~spon 4 14 10 -3 13 3 14 -2 16 -2
~spra 7 -6 9 9
~spre 1 3 7 4 9 -4 15 8 18 -4
~spri 6 2 7 -7 9 14 11 2 14 -2 16 -5
~spro 7 3 14 -2
~spru 2 2 6 -3 7 5 9 -5 12 2 13 4
~spul 1 3 7 4 9 2 13 3 18 -4
~sque 14 11 18 -3
~ssad 6 2 16 3 18 -2
~ssag 7 5 18 3
~ssch 1 3 14 3
~sse> 2 3 10 -3 14 7 17 3
~ssed 6 13 14 -6
~ssel 8 13 10 -2 11 -2 15 8 16 -4 18 -5
~ssen 4 2 5 -5 6 2 8 5 9 2 10 2 11 -2 13 -3 14 -7 15 -5 17 -2 18 11
~sser 3 2 7 2 8 -2 9 15 10 -2 11 7 14 -2 16 -5 18 -11
~ssga 6 2 8 4 14 -2 16 -2
~ssin 0 8 5 7 6 -3 7 -3 8 -3 10 12 12 -5 13 -4 14 16 15 -4 16 -5 18 -11
~sst> 1 6 2 11 6 6 7 -3 8 -2 10 -2 11 4 13 -6 15 -3 16 -5 18 -4
~sste 11 2 14 17 18 -10
~ssur 3 -2 9 6 11 2 18 -2
~ssve 3 3 10 -2 14 -2 18 3
~sswa 3 2 9 -3 11 2 18 2
~sswe 9 2 14 6 18 -5
~stab 13 4 18 -2
~staf 5 5
~stai 1 7 3 3 4 -4 5 -2 6 6 7 4 9 -4 11 -2 14 -11 15 -2 16 5 17 4 18 -4
~stal 15 5
~stan 6 -2 7 -3 9 -4 10 -2 11 -2 14 2 17 11 18 3
~star 2 -3 7 -4 8 -2 11 -2 13 9 15 -3 17 4 18 5
~stat 0 -4 7 2 9 -3 10 -2 11 9 15 -2 16 -4 18 3
~stay 2 -3 5 8 9 2 10 4 11 2 14 -2 18 -3
~ste> 6 -3 7 -3 9 3 11 2 14 13 16 7 18 -10
~stec 1 -2 2 3 5 -2 10 3 12 2 14 -2 16 -3
~sted 6 2 7 2 9 -3 18 4
~steh 1 4 7 4 10 -2 11 -2 14 -7 15 -2 16 9 18 -2
~stei 1 8 6 3 7 2 10 -2 14 6 18 -7
~stel 0 2 6 2 10 -3 14 12 16 -6 18 2
~sten 0 -2 1 -2 2 16 5 -4 10 -5 13 -2 14 -4 16 12 17 -2 18 -5
~step 6 -3 14 15 18 -6
~ster 1 6 2 10 6 2 9 -5 11 -2 13 -2 14 5 18 -10
~steu 1 2 5 3 15 -3 18 4
~stic 2 3 10 -3 12 2 14 5 18 -4
~stif 14 -2 15 3
~stil 4 3 7 -3 9 -3 10 -2 11 2 18 6
~stim 18 2
~stin 0 -3 1 15 9 4 10 -2 12 -2 14 -3 16 11 17 -2 18 -10
~stna 11 2 18 2
~stoc 1 2 2 -2 3 -3 4 -2 6 5 7 -2 10 22 12 3 14 -5 16 -2 18 -11
~stoh 8 -4 18 7
~stol 18 3
~ston 6 -4 16 15 18 -5
~stop 9 11 10 4 14 -3 17 -5
~stor 1 9 2 -2 3 -2 6 9 7 4 9 3 10 -2 11 3 14 -15 16 -5 17 7 18 -5
~stov 6 -2 13 10 16 -2 18 -2
~stra 2 2 3 10 6 2 8 -4 9 2 10 -3 14 -6 15 2
~stre 4 -3 6 3 7 4 8 6 9 -3 14 -3 15 -4 16 -2 18 2
~stri 1 -4 6 -2 9 -2 14 28 16 -2 18 -9
~stro 7 -2 8 4 11 -2 14 -4 16 19 18 -6
~stru 4 10 6 2 14 -5 16 14 18 -12
~sts> 1 -12 16 2 17 6 18 11
~stuc 5 7 6 2 10 -2 18 -2
~stud 1 -3 13 2 14 -5 18 11
~stuh 2 2 5 2 12 13 16 -4 18 -7
~stun 1 5 2 -3 4 9 5 2 14 -3 15 -2 16 -3 17 8 18 -6
~stur 2 -2 4 2 6 7 8 9 9 -2 14 -3 16 -5
~stwa 5 2 14 -2 18 4
~sude 11 2 18 2
~sund 12 2 14 -2 18 5
~supp 0 -3 7 -5 9 6 14 -2 17 2 18 4
~sura 7 7
~sure 3 -2 7 -2 9 5 11 2
~susp 6 2 7 2 9 -3 18 4
~sver 3 3 10 -2 14 -2 18 3
~swee 0 11 16 -2 18 -3
~sweg 9 2 14 6 18 -5
~swer 5 5 7 -2 10 -2 12 -2 16 -2 18 7
~swit 0 2 2 3 10 -2
~szah 18 4
~tabl 2 6 4 3 14 2 16 -2 18 -2
~tach 18 4
~tack 3 -2 4 -4 14 2 16 4 17 -3 18 9
~taff 5 5
~tag> 0 6 3 -2 5 2 6 -2 9 -2
~tage 5 8 14 -2 16 17 18 -15
~tagl 8 4
~tags 3 -4 10 3 17 12 18 -8
~tain 1 13 6 -2 7 13 9 8 10 -3 11 -2 15 -2 16 7 17 -3 18 -21
~tair 1 8 3 4 4 -4 5 -2 6 7 7 4 9 -3 11 -2 14 -9 15 -2 17 4 18 -2
~take 2 -3 4 2 6 -3 9 3 10 -4 11 -2 13 9 14 9 15 -3 16 -7 18 2
~tall 15 5
~tan> 7 2 14 7
~tand 3 2 6 -2 7 -3 9 -4 10 -2 11 -2 14 2 17 7 18 5
~tank 0 -4 3 2 9 4 16 -2 18 4
~tap> 2 4 7 -5 9 17 11 -2 13 -2 14 -2 18 -5
~taps 7 -3 9 3
~tare 14 3 18 2
~tark 7 -5 8 -2 9 4 16 -2 17 3 18 2
~tart 2 -4 9 -2 13 14 14 -4 15 -2 16 3 17 3 18 -2
~tarv 6 2 12 2 14 -2 15 -3 18 7
~tasc 5 -6 10 5 12 -9 18 12
~tast 4 2 7 -4 9 16 14 -2 18 -6
~tate 13 3 14 2
~tati 0 -4 3 2 7 3 9 -2 16 -3 18 7
~taus 9 12 10 5 14 -3 18 -7
~taxe 8 2
~tays 2 -3 9 2 10 5 11 2 14 -2 18 2
~tbes 18 2
~tbri 7 6 14 -2 18 4
~tch> 0 2 6 -2 7 -5 8 3 9 4 10 10 11 -2 14 -3 16 -7 17 7 18 -3
~tche 0 2 3 -3 5 -2 7 3 8 2 10 5 11 -2 12 6 13 -2 16 -3 17 -4
~tea> 18 6
~teck 1 -2 2 3 5 -2 10 3 12 2 14 -2 16 -3
~tect 15 8 18 -4
~ted> 0 -8 5 8 6 5 7 4 9 -3 10 -2 11 8 12 -3 13 -2 14 5 16 -6 17 -3
~tehe 3 2 17 2
~teht 1 4 7 4 10 -3 11 -2 14 -7 15 -2 16 11 17 -2 18 -2
~teig 1 11 7 6 14 -6 18 -7
~teil 18 2
~tein 6 4 7 -3 14 11 16 -2 18 -2
~tel> 5 -7 12 16 16 -3 18 -5
~tell 4 -3 6 4 10 -3 14 8 16 -5 17 -2 18 6
~temb 9 2 16 6
~teme 13 3 18 2
~ten> 1 -3 2 5 3 -2 5 -2 7 -6 8 2 9 2 10 -4 15 -3 16 9 17 -3 18 5
~tene 3 -2 6 -3 9 3 12 2 16 2 18 2
~teni 3 2 6 5 18 -3
~tens 0 -2 3 -2 7 2 14 -5 15 6 16 2 17 -4 18 11
~tent 3 -2 14 2 18 3
~tep> 14 14 18 -6
~ter> 0 2 2 -2 7 6 9 4 15 -2 17 -2
~terb 2 2 14 -2 15 5
~terc 2 3 10 -2 15 4 16 -2 18 -2
~tere 3 2 5 3 14 -2 16 -2 17 2 18 3
~terg 0 2 14 -4
~terl 7 2 9 -3 14 2 18 2
~term 3 -4 9 4 12 -2 14 -2 16 2 17 -2 18 11
~tern 2 -3 6 2 9 -3 10 7 14 -4 16 -2 17 3 18 6
~terr 1 -11 6 -4 14 4 15 7 18 9
~ters 3 -2 9 3 14 13 16 -7 17 3 18 -3
~tert 1 9 2 17 14 -4 15 3 16 -3 18 -13
~tery 15 7 18 -3
~tes> 2 3 4 -4 6 2 7 -8 9 5 14 -4 16 2 18 4
~test 15 6
~tet> 7 -6 9 11 10 14 11 2 14 -12 16 -4 18 -3
~teue 1 2 5 3 15 -3 18 4
~than 1 -4 3 -2 6 3 7 -2 9 2 10 -2 11 -2 16 -2 18 13
~that 2 -2 3 -2 6 3 7 -2 13 -2 14 -3 15 -3 16 2 18 9
~thda 2 3 10 2 12 -3 18 3
~the> 13 -2 14 3 16 2
~them 6 -2 9 -4 11 -4 17 2 18 10
~ther 0 6 3 -2 5 4 9 2 10 -5 11 3 12 -2 14 -4 15 -3 16 4 17 -2
~they 3 3 4 -2 5 2 6 2 7 -2 9 -2 10 3 14 -4 15 -2 16 -3 17 9
~thic 1 2
~thin 0 2 1 5 2 -2 6 -2 8 -2 9 2 10 -3 11 -2 13 -2 14 -5 15 -3 17 7 18 9
~this 0 2 3 -2 5 5 9 3 11 -2 12 -4 15 -2 16 -3 17 -2 18 7
~thol 4 -2 6 -3 14 21 18 -11
~thou 0 6 3 -2 10 2 13 -3 14 -2
~thre 3 -3 7 -2 8 -2 9 2 16 5 18 8
~thro 0 5 2 4 4 6 5 -2 6 -5 7 7 9 -6 10 5 13 -7 15 -2 16 -2 18 -4
~tic> 2 3 10 -3
~tice 0 2 5 -2 7 4 12 -6 14 -2 18 8
~tick 12 2 14 5 18 -5
~ticl 6 2 14 -2 18 3
~tief 6 -3 7 30 9 -3 14 -2 16 2 18 -17
~tiff 14 -2 15 3
~tig> 5 3 7 -2 8 -2 9 2 14 3 16 -4 18 5
~tigt 18 5
~til> 1 -3 2 -2 7 3 9 2 14 -4 17 5 18 2
~tile 1 2 6 -13 7 2 14 21 16 -3
~till 4 3 7 -3 9 -3 10 -2 11 2 18 6
~time 0 -2 9 3 11 -2 14 -4 17 2 18 7
~timm 18 2
~ting 1 11 2 -2 3 8 5 -2 6 -3 7 8 9 -7 10 -5 11 6 12 -2 14 -4 15 5 17 14 18 -23
~tink 0 -3 9 5 12 -2 14 -2 16 14 18 -5
~tion 0 -3 2 5 3 -3 6 -3 7 -3 11 -2 12 3 13 3 14 2 15 -2 16 -2 18 6
~tisc 14 13 18 -6
~tist 4 4 9 -2 14 -2 16 2
~tle> 6 -3 9 -3 10 7 11 2 12 2 13 -2
~tlic 2 2 4 3 5 -2 9 -2 14 -2 18 7
~tly> 7 -2 9 2 11 3 18 3
~tmen 5 -2 8 3 18 4
~tnah 11 2 18 2
~toch 6 -2 14 -3 16 2 18 7
~tock 1 2 2 -2 3 -3 4 -2 6 5 7 -2 10 22 12 3 14 -5 16 -2 18 -11
~tohl 8 -4 18 7
~toil 9 11 14 -2 18 -3
~told 9 2
~tole 14 -2 18 3
~tomo 1 2 12 2 13 -2 16 -3 18 5
~ton> 1 6 10 -7 12 3 14 4
~tone 6 -4 16 15 18 -5
~tonn 7 -2 9 -2 16 12 18 -4
~tons 2 -3 10 -4 12 4 16 6
~too> 2 2 4 -2 10 2 11 4 13 2 14 -4 16 -2 18 5
~top> 1 3 6 -2 7 -2 9 3 14 -3 15 11 16 -3 18 -4
~topf 6 -3 9 13 14 2 18 -5
~topp 1 2 10 6 13 -3 14 -2 17 -5 18 6
~tops 12 3 13 4 18 -2
~tor> 3 -2 5 -2 6 -2 9 -3 10 -3 11 9 12 6 14 5 15 2 16 -5 17 7 18 -7
~tora 9 3 14 -3 18 5
~torb 6 6 14 -4
~tore 1 13 2 -3 3 -2 18 -3
~torm 7 6 9 2 14 -7
~tors 11 4 15 3 18 -3
~tort 6 10 14 -7
~tos> 1 -4 6 4 9 3 14 -4 18 9
~tove 6 -2 13 10 16 -2 18 -2
~towe 7 5 9 -3
~tpat 6 5 14 -3 16 -2
~tpun 1 2 7 3 14 -3 18 5
~trac 17 2
~trag 0 -3 12 3 16 -2 18 7
~trai 5 5 9 -3 18 4
~tran 3 12 6 7 8 -11 9 -2 10 6 14 7 15 -4 16 3 17 -3 18 -2
~tras 2 3 6 2 9 2 10 -2 14 -4 18 4
~trea 7 10 14 -2 18 -2
~tree 8 5 14 3 15 -4 16 2
~trem 14 3 18 2
~trep 1 5 6 3 7 3 9 -4 14 -5 16 3 17 -2 18 3
~tric 1 -4 6 -2 10 2 14 23 15 -2 17 -2 18 -6
~trif 5 3 14 -2 18 4
~trip 6 -2 10 6 13 -3 14 22 16 -6 18 -8
~trom 9 -3 14 -3 16 18 18 -5
~tron 7 -3 9 3 16 8 18 -3
~trop 4 2 7 -2 9 4 14 -2 16 -2 18 2
~truc 14 -2 15 -6 18 11
~try> 8 3 14 -2 18 4
~tsch 7 2 9 2 12 2 14 2 16 -3 18 2
~tsid 1 9 3 3 9 2 10 3 16 -3 18 -8
~tspl 3 -4 13 2 18 5
~ttac 3 -2 4 -4 16 3 17 -3 18 11
~tte> 0 5 1 -2 4 -2 5 -2 6 -4 7 2 8 -3 9 -2 10 -3 11 8 12 -3 14 2 15 2 16 6 17 -2
~tten 0 -4 2 -5 3 -3 6 4 7 -2 8 -2 9 -2 10 -3 13 3 14 10 16 5
~tter 3 -2 6 -2 7 -3 9 12 10 -3 14 8 15 5 16 -2 18 -4
~ttin 1 6 3 3 6 -2 9 -2 10 -3 11 -2 13 2 14 -2 16 5 17 -3 18 4
~ttle 6 -3 7 -2 8 -3 10 6 11 2 12 2 13 -2 14 -7 16 12
~tton 10 -4 12 7
~ttwo 6 2 10 -2 18 8
~tuck 5 7 6 2 10 -2 18 -2
~tudi 1 -3 13 2 14 -5 18 11
~tuhl 2 2 5 2 12 13 16 -4 18 -7
~tund 1 5 2 -3 5 3 14 -3 15 -2 16 -2 17 9
~tung 0 3 3 -2 4 8 5 2 7 -5 9 8 14 -3 16 -2 17 -3 18 -2
~tur> 4 5 6 -2 7 -2 8 8 9 -2 14 10 16 -4 18 -8
~turd 10 -3 18 5
~ture 1 -2 5 -2 14 -8 16 9 17 5 18 6
~turm 6 8 14 -7
~turn 0 -2 2 5 7 7 10 -6 14 -4 18 2
~turz 2 -2 4 4 6 7 16 -2
~twag 5 2 14 -2 18 4
~twas 1 4 7 5 15 6 18 -2
~twee 5 16 6 -2 9 -2 14 2 18 -5
~twic 2 -2 5 -2 9 -2 11 2 12 2 14 5 17 2 18 -2
~two> 2 -3 3 22 5 5 6 -3 9 -3 11 -2 12 -2 14 -2 15 -2 18 -5
~twoc 6 2 10 -2 18 8
~twor 7 3 11 -3 18 5
~tze> 3 -4 7 -3 9 2 12 5 13 2
~tzen 9 2 14 2
~tzli 18 4
~tzt> 2 24 3 2 4 -4 6 -4 7 -2 9 2 10 -4 14 4 15 -2 16 -4 18 -3
~tzte 1 -5 4 -8 13 2 14 6 18 9
~ualm 1 4 16 -2
~ubbi 6 -4 16 11 18 -2
~ube> 4 2 6 2
~uber 6 11 9 5 11 -3 14 -4 16 -2 17 2 18 -2
~ubli 18 4
~ubt> 0 -2 1 -4 9 6 14 -2 16 2 18 3
~ubun 9 2 15 -2 18 2
~uch> 0 -4 1 7 7 -6 11 -2 13 3 15 -2 16 2 17 -2 18 9
~uche 1 3 4 2 6 -2 9 -3 10 -2 14 -2 18 7
~uchm 1 2 14 -2 15 10 16 -2 18 -3
~ucht 4 -2 7 12 9 -6 10 3 11 10 18 -8
~uck> 5 6 10 -2 12 -2 15 -5 17 2 18 6
~ucke 7 10 9 -8 11 3 12 2 14 -2 18 -3
~uckr 2 -2 11 -2 15 2 18 7
~uckt 2 3 9 -3 10 3 13 -2 14 -2 17 16 18 -11
~uckw 10 3 14 -2 18 4
~uddl 0 -2 7 -2 14 -3 16 14 18 -4
~udel 7 6 9 -5
~uden 11 2 18 2
~udiu 1 -3 13 2 14 -5 18 11
~udly 8 -5 17 8
~ueak 14 11 18 -3
~uen> 4 -3 7 2 9 -2 18 8
~uer> 1 -3 6 2 16 -2 18 10
~uern 1 2 5 3 15 -3 18 4
~uert 1 2 2 -3 5 3 14 -4 16 2 18 6
~uerw 1 3 9 2 14 -3 15 -2 16 4
~uest 1 -12 13 3 14 -4 16 2 17 6 18 12
~ufah 14 2 18 2
~ufal 6 2
~ufen 1 2 3 -2 5 -2 9 -5 12 2 13 -2 14 -3 15 11 16 -2 17 7 18 -3
~ufge 0 10 6 -3 8 5 9 -2 12 8 13 -6 16 -6 18 -3
~uft> 1 2 9 9 10 -2 12 -2 14 -3 16 3 18 -6
~ufzu 4 -2 5 -4 9 -3 10 4 12 15 14 -3 18 -2
~uge> 4 -2 7 -2 14 19 17 2 18 -13
~ugen 1 12 16 -2 17 7 18 -7
~ugh> 0 4 2 3 5 -2 6 -2 7 10 9 -5 10 -3 13 -3 16 -2 18 3
~ught 1 15 3 -2 10 -2 14 -4 18 -2
~ugtu 12 4 14 -3
~uhe> 14 -3 16 -4 17 3 18 14
~uhen 2 2 11 2 12 -2 18 2
~uhl> 2 2 5 2 12 13 16 -4 18 -7
~uhls 13 6 14 -2 16 10 18 -5
~uhr> 5 -2 8 -2 9 12 12 2 14 -3 16 -4
~uild 0 9 1 -2 6 -3 7 -3 8 8 9 2 14 -8 16 4 17 5 18 -5
~ulan 18 4
~ulb> 2 -12 10 18
~uld> 2 -2 3 -5 4 -3 5 -4 8 -2 10 4 11 -2 12 -3 13 -2 14 17 16 -3 17 -2 18 10
~ule> 5 3 7 5 9 -5 14 -2 18 4
~uler 1 4
~ulka 9 7 18 -3
~ull> 1 11 3 -7 6 -4 9 -3 10 -2 11 -2 14 12 15 -2 16 6 17 9 18 -9
~ulle 7 -2 9 -2 16 8
~ullr 1 4 16 -3
~ully 9 11 14 -5
~ulma 13 4
~ult> 1 3 9 3 11 2 15 -3 18 -2
~umbe 5 -3 8 -2 9 -4 10 3 14 2 16 4 18 7
~umbl 14 6 18 -3
~umbr 12 14 18 -12
~ume> 16 2 17 15 18 -12
~umen 6 -2 11 2 14 -3 18 9
~umge 6 3 14 18 16 -3 18 -11
~umme 0 8 10 -2 14 8 16 -6
~ummt 2 16 13 3 14 -3 16 -4 18 -6
~ump> 6 4 16 -3
~umpe 9 4 14 -3 16 9 18 -4
~ums> 3 -3 10 22 14 -4 15 -7 17 -4 18 -3
~umzu 13 2 14 -2 18 2
~unci 18 4
~und> 2 6 3 -2 6 4 7 4 8 -2 9 -4 10 -3 16 2 18 -4
~unde 1 -3 2 -4 6 8 7 6 9 -9 11 7 14 -8 16 6 17 4 18 -6
~undi 5 -4 9 4 14 4 16 -4 18 3
~undl 1 5 12 2
~undr 13 16 14 -2 18 -7
~unds 3 -2 5 -2 9 2 12 7
~uned 10 -4 14 13 16 -2 18 -3
~unev 6 -3 14 21 16 -3 18 -5
~ung> 0 -3 2 -2 4 2 5 2 6 -3 7 -2 9 -2 10 4 11 8 13 3 15 -3 16 -6 18 3
~unge 3 4 7 -9 9 3 12 3 18 2
~ungs 2 2 8 7 10 2 14 -3
~unke 2 4 3 -3 7 -2 10 24 12 -2 14 -3 15 -3 18 -10
~unkt 1 2 13 3 14 -3 18 3
~unne 7 -2 9 24 14 -2 16 -2 18 -10
~unni 17 8
~unre 4 -2 13 4 18 3
~unru 11 2 18 2
~uns> 3 5 5 2 7 6 9 2 10 -3 11 -2 13 -2 14 -5 15 -2 16 5 17 10 18 -13
~unsc 10 3 14 -2 18 4
~unse 1 3 6 2 9 8 13 -4 14 -7 18 3
~unta 7 17 9 13 10 -2 14 -3 16 -2 17 -2 18 -11
~unte 1 5 7 12 8 10 9 -4 10 -5 14 -4 15 -3 16 -3 18 -2
~unti 1 -3 2 -7 9 2 10 6 14 -3 17 6 18 3
~untr 18 4
~upbo 5 -4 12 3 14 -2 17 -3 18 7
~uple 18 7
~uppl 0 -3 7 -5 9 6 14 -2 17 2 18 4
~upst 3 -3 7 2 14 -2 17 15 18 -6
~uran 7 7
~urch 6 3 7 -2 9 -3 10 2 13 -2 16 -2 17 6 18 3
~urda 10 -3 18 5
~urde 1 -4 3 4 4 3 5 -2 8 6 9 -2 10 -2 11 -3 13 -2 14 8 15 -4 16 3 17 -2
~ure> 3 -2 9 4 14 -8 16 8 18 4
~ured 1 -2 4 7 6 -2 9 -3 11 2 14 -2 16 -3 18 8
~urge 14 -2 18 5
~urin 14 4 17 -8 18 7
~urm> 6 8 14 -7
~urn> 0 -2 2 6 7 8 10 -6 13 -2
~urne 6 2 11 2 14 -4
~urni 1 -6 10 9 14 -7 16 7 18 5
~urnt 10 2
~uro> 15 2 18 6
~urry 1 -3 4 3 5 4 8 2 12 -3 14 -2 16 3 18 -3
~urs> 1 -6 6 -5 9 -2 10 -2 14 -2 15 2 16 6 17 17 18 -5
~urse 14 -2 18 3
~urst 7 8 9 -4 11 -2 14 2
~urt> 4 -5 9 3 15 2 16 3
~urta 1 17 14 7 16 -2 18 -10
~urte 18 2
~urve 0 -3 3 2 7 2 9 2 14 -3 18 3
~urz> 2 2 4 3 7 2 10 5 16 -2
~urze 6 3 14 3 18 -3
~urzg 6 5 14 -3
~urzt 2 -2 4 4 6 6 10 2 14 -5 16 -2 18 2
~usam 5 3 6 -3 14 -4 18 7
~usba 0 3 3 -9 10 8 17 2 18 4
~usch 9 8 10 3 14 -4 15 11 18 -12
~use> 3 -2 5 -3 6 2 10 6 12 -4 13 -2 16 -5 18 15
~usge 8 9 10 2 11 3 14 -4 15 14 16 -2 18 -14
~ush> 9 9 18 -2
~ushe 7 -3 8 11 9 3 15 -6 18 -3
~ushi 7 6 9 -5
~usla 17 -7 18 10
~uspe 6 2 7 2 9 -3 18 4
~uss> 7 -8 9 19 10 -2 12 3 14 4 15 -3 16 -4 18 -2
~usse 1 3 5 -2 6 3 7 -2 8 11 9 2 12 4 14 -5 15 6 16 -3 18 -11
~ussg 6 2 8 4 14 -2 16 -2
~usst 4 3 10 -2 11 2 14 16 18 -10
~ussw 3 2 9 2 14 6 18 -6
~ust> 6 8 8 5 9 -2 11 2 15 -5 16 -4 18 -3
~usta 0 2 6 -3 14 5 16 2
~uste 14 9 18 -6
~ustu 4 8 6 -2 8 10 16 -3 17 -2 18 -4
~utch 0 4 4 2 15 3 18 4
~ute> 0 -2 3 2 6 -3 7 -2 9 -2 10 -2 14 -5 15 3 16 8 17 3 18 3
~uten 0 6 1 2 5 4 6 4 9 -3 14 -2 16 -2 18 -5
~utes 7 -9 9 -4 10 3 17 2 18 11
~utet 7 -6 9 13 16 -3
~utli 2 2 4 3 5 -2 18 2
~uto> 6 -2 13 2 16 -2 18 6
~utos 1 -4 6 4 9 3 14 -4 18 9
~utsi 1 9 3 3 9 2 10 3 16 -3 18 -8
~utt> 2 -3 8 -3 9 4 10 3 14 3 16 -3 17 2 18 4
~utte 2 -4 4 -2 8 -2 9 -2 10 -2 14 15 16 10 18 -10
~utti 9 -2 16 11 18 -4
~utto 10 -4 12 7
~utz> 6 6 18 -2
~utze 7 -3 9 4 12 7 16 -3 18 -3
~utzt 12 -2 14 2 18 4
~uzzi 5 -2 7 4 9 -2 10 -2 14 -2 15 -2 16 -3 17 15
~valv 0 2 9 8 11 2 14 -2 18 -4
~vanc 3 -2 14 2 18 3
~vate 18 2
~vato 5 2 10 -3 12 11 18 -4
~ved> 4 -3 5 4 6 -3 9 -2 12 -4 16 2 18 6
~vel> 7 8 9 -9 14 4 15 -2 16 15 18 -8
~vely 9 2 14 -2 18 5
~veme 6 2 7 -2 9 2 14 5 16 2 18 -5
~ven> 2 14 6 -3 8 -2 10 -3 11 -3 14 16 16 -3 17 -2 18 -7
~veni 1 2 5 3 6 -2 7 6 14 -3 16 -2 17 3 18 -3
~vent 7 5 16 -2
~ver> 1 -2 2 3 3 -3 6 13 7 -5 9 -6 10 -2 14 3 15 2 17 -2 18 3
~vera 7 3 9 -3 14 6 16 -2 18 -2
~verb 13 2 14 -4 15 8 18 2
~verd 4 4 6 -3 14 -6 15 5 16 13 18 -8
~vere 7 4 9 -3 13 4 14 -2
~verf 9 -3 16 7
~verg 5 -6 10 16 12 -9 16 -2 18 7
~verh 2 2 5 -4 6 -3 10 6 12 4 14 -2
~verl 3 4 4 -4 14 4 15 3
~vern 8 2 14 -2
~verr 1 2 16 -2 17 2
~vers 0 -4 1 -2 2 -2 7 -3 9 6 10 -2 13 3 14 -3 16 -3 17 -2 18 11
~veru 18 2
~verw 14 -2 16 -2 17 3 18 4
~very 1 4 2 -2 3 -3 4 -2 7 -2 10 -3 11 -2 13 3 14 -3 15 -3 17 9 18 3
~ves> 5 3 7 -2 8 4 9 4 11 2 14 -7 16 4
~vice 8 -2 11 3 12 4 14 3
~vict 3 -7 6 -3 9 3 12 2 16 2 18 3
~viel 1 2 3 -9 5 -3 7 3 8 2 9 -4 12 3 14 -5 17 -3 18 16
~vier 6 -2
~ving 2 5 7 -2 9 -2 10 -2 14 6 15 -3 16 -3 18 6
~voll 16 6 17 2 18 -3
~vom> 1 -2 6 14 7 -5 9 -2 10 8 14 -2 16 -3
~von> 6 4 7 2 9 -3 12 -2 14 -8 16 5 17 3
~vor> 1 5 2 -2 3 -3 4 8 7 -6 9 7 14 3 18 -5
~vora 18 6
~vorb 8 3 9 -4 16 8
~vord 6 11 14 -7 16 -2 18 4
~vors 3 2 9 -3 14 -2 16 -2 17 3 18 3
~wach 3 2 7 -4 9 5 14 -8 16 4 17 2 18 2
~wack 6 -5 9 19 14 6 16 -2 18 -9
~wage 7 3 9 -6 12 2 14 -3 15 -2 16 18 18 -5
~wait 6 9 14 -5 16 -2 18 3
~walk 5 2 6 -2 7 4 14 -5 16 10 17 -2 18 -2
~wall 1 4 2 2 6 -2 9 -2 10 -3 14 12 16 7 17 -2 18 -9
~walt 14 3 16 -2 17 2 18 3
~wand 2 2 3 -2 6 6 7 9 9 -2 10 -2 14 7 16 -4 17 3 18 -9
~wann 11 3 12 3 14 -3
~want 3 2 5 -2 9 2 12 -6 14 -2 16 -2 17 2 18 7
~war> 1 -6 4 2 5 2 9 -2 10 -2 14 -5 16 -3 17 -2 18 20
~ward 5 2 6 2 8 -3 14 10 18 -4
~warm 9 -15 10 -2 11 27 13 4 14 -2 18 -3
~waru 8 2 14 -2 16 4 18 2
~warz 1 10 6 -2 14 10 16 -2 18 -7
~was> 4 3 6 -2 10 -5 11 -3 12 4 16 4 18 7
~wasc 2 2 5 2 13 8 17 -2 18 -6
~wash 0 -4 1 3 2 3 9 4 10 -2 13 10 14 -2 18 -4
~wass 7 2 8 -2 9 16 10 -2 11 8 14 -2 15 -2 16 -4 18 -9
~wate 2 -2 6 -2 7 9 9 12 10 -2 11 6 14 -5 15 -2 16 -3 18 -7
~way> 0 -2 1 -5 2 2 5 -3 6 11 7 2 8 -2 9 -5 10 -3 13 2 17 -2 18 6
~weap 3 -10 4 2 6 -3 16 3 18 11
~weat 3 -3 9 3 14 -2 17 -3 18 11
~webs 3 2 17 2 18 3
~wed> 1 -3 2 -2 10 9
~wedn 18 5
~week 9 3 11 -2 16 2 17 3
~ween 5 16 6 -2 9 -2 14 2 18 -5
~weg> 6 2 7 -6 8 -2 9 8 14 3 16 3
~wege 1 -4 17 7
~wegt 14 -2 15 3
~wehr 1 4 9 2 14 -2 15 -2
~wei> 5 8 7 -5 9 2 14 5 18 -6
~weil 5 -2 14 -2 16 2 18 4
~weis 6 -3 16 3 18 4
~weit 0 2 3 2 9 -2 14 -4 16 5 18 -2
~welc 18 6
~well 1 -4 2 -5 4 8 5 4 10 4 12 -3 14 -4 16 6
~wemm 9 4 18 -2
~wenn 0 2 1 -4 2 9 7 -2 10 -2 18 3
~went 1 15 2 9 9 -3 10 -8 14 -3 16 -2
~wer> 1 -3 2 2 3 -2 6 -3 7 -11 8 -5 9 17 10 2 11 -2 14 2 15 -2 16 9 17 -2 18 2
~werd 6 -2 7 -2 9 8 14 20 16 -3 17 11 18 -26
~were 1 -4 2 -2 5 10 6 -2 9 -3 10 -2 14 -2 15 -2 16 -3 18 15
~werk 11 3 15 -2 16 4 18 2
~wet> 7 -2 9 -3 14 28 18 -15
~wful 12 2 18 3
~what 0 -3 1 2 15 -4 18 9
~when 1 -2 2 5 4 -4 9 6 10 4 11 -2 12 6 13 -4 15 8 18 -8
~wher 0 -5 2 -3 6 5 7 -3 9 4 14 -5 16 8 18 5
~whic 1 3 6 -2 10 8 13 -3 16 -2
~whil 3 3 6 2 9 -3 14 2
~who> 1 -9 4 2 7 -4 10 3 14 2 16 -2 18 10
~whol 0 3 9 5 12 2 14 -2 16 -3 18 2
~why> 2 -3 7 -2 18 9
~wice 2 -2 5 -2 9 -2 11 2 12 2 14 6 17 2 18 -2
~wie> 0 23 13 -7 14 -2 16 -9 17 2
~wied 1 -3 5 -2 6 -2 12 3 14 -2 18 12
~wier 0 3 10 2 16 -3 18 2
~wies 7 -4 9 7 14 -2 16 19 18 -12
~wife 1 -2 3 -9 4 10 9 2 15 2 18 2
~will 1 -2 2 -3 8 2 9 4 10 -2 12 5 13 2 14 -5 15 -3 16 2 17 -5 18 7
~wind 0 4 3 -4 5 -2 6 8 14 -2 17 9 18 -7
~wing 0 10 6 16 7 -4 9 -5 10 -2 14 2 16 4 17 -2 18 -11
~wint 1 -3 4 -6 7 -2 11 2 13 2 14 7 16 -2 18 3
~winz 4 2 14 -2 18 2
~wir> 6 -2 12 2 16 -2 18 4
~wird 0 -3 3 3 5 -2 7 9 8 -2 10 -3 11 -6 14 2 16 -5 17 4 18 6
~wire 2 5 6 -2 14 3 18 -3
~wiri 2 -3 10 20 14 -3 18 -8
~wisc 5 8 9 -2 14 -2 16 -3 18 6
~witc 0 2 2 3 10 -2
~with 0 -7 5 -3 6 -5 7 -2 10 5 11 7 12 4 14 -3 15 -2 17 6 18 2
~wly> 13 4 18 2
~wnst 7 6 14 -3 17 -2 18 8
~woch 9 6 12 3 14 -3 15 -2 16 2
~wohl 0 8 3 2 8 -3 10 -2 14 2 15 -3 17 -2 18 4
~wohn 0 -5 1 2 3 3 8 6 9 -2 11 9 14 -7 15 -3 16 -3
~woke 6 2 12 2 14 -2 15 -3 18 7
~woll 1 4
~wont 8 -2 10 -3 13 5 14 12 16 -4 18 -4
~word 3 4 6 -2 10 -4 16 10 18 -4
~work 5 -4 9 2 10 16 13 -6 14 2 16 -2 17 -3
~wors 10 -3 13 3 18 8
~wort 7 3 11 -3 18 5
~woul 4 -3 5 -2 7 -2 12 2 13 -2 15 -2 18 11
~writ 8 -2 14 4 18 3
~wron 6 -2 8 -2 12 5 14 7 16 -2 18 2
~wuns 10 3 14 -2 18 4
~wurd 1 -4 3 4 4 3 5 -2 8 6 9 -2 10 -2 11 -3 13 -2 14 8 15 -4 16 3 17 -2
~wurz 6 2 14 4 18 -3
~www> 18 2
~xact 18 7
~xamp 18 2
~xcel 5 5
~xed> 18 3
~xes> 2 2 8 2 9 -2 12 -2 13 2 14 -5 16 -2 18 12
~xpec 14 -2 18 4
~xplo 1 8 18 -6
~yard 2 4 6 -2 7 13 10 -7 14 -5 16 2 17 12 18 -9
~ybod 1 5 5 5 8 8 11 2 12 -3 14 -8 16 -2
~ycli 4 10 6 -4 14 2 18 -2
~year 3 -2 7 -3 9 -5 13 2 14 2 16 2 17 -2 18 7
~yell 0 13 1 -2 7 -2 9 -2 14 2 18 -4
~yer> 2 -4 13 9 18 -2
~yes> 0 4 1 18 9 -2 10 -2 13 -3 14 -3 16 -3
~yet> 14 2 18 3
~ying 3 6 4 9 6 -3 8 -5 9 -3 14 -8 15 7 16 8 18 -7
~yone 3 -2 4 3 8 -5 14 -4 15 -2 16 2 18 13
~you> 0 2 2 5 7 -9 10 -2 14 -2 15 -2 16 -3 17 -2 18 15
~your 1 -4 3 -2 12 2 14 -2 17 2 18 8
~ythi 1 8 2 -3 4 -5 9 4 10 -2 18 5
~ywhe 0 -2 4 2 16 10 18 -4
~zahl 0 3 1 -4 7 -4 9 -2 10 3 16 -2 18 11
~zahn 18 2
~zard 14 13 16 -3 18 -3
~zaun 2 -4 9 2 14 8
~zehn 6 -2 7 5
~zeic 14 -2 15 3
~zeig 5 -7 11 5 12 6 13 4 18 -3
~zeit 1 4 3 -2 4 3 7 3 9 2 14 -3 17 -4 18 5
~zelt 6 5 14 -4
~zen> 6 -2 7 -2 8 -2 9 7 13 2 16 -2 18 4
~zern 17 -7 18 10
~zers 6 10 14 -7
~zeug 0 11 6 -2 14 -4 16 -6 18 4
~zgef 6 5 14 -3
~zieg 6 20 14 -5 18 -8
~zieh 0 2 9 -2 13 2 16 3
~zier 8 2
~zig> 4 2 5 3 14 -4 16 2
~zimm 4 2 6 3 8 -6 11 3 14 6 18 -2
~zing 5 -2 7 3 9 -2 10 -2 11 2 14 -3 15 -2 16 -3 17 15
~zisc 0 5 18 -2
~zkor 11 5 18 -2
~zlic 10 2 14 -3 18 7
~zsch 13 3 18 4
~zten 1 -5 4 -4 13 2 14 2 18 9
~ztes 4 -5 11 2 14 5 18 2
~zug> 0 -2 4 -2 5 -4 9 -2 12 17 13 3 14 -3
~zuge 7 -4 9 7 16 -2 18 3
~zugs 1 2 7 3 9 -2 10 6 12 -7
~zugt 12 4 14 -3
~zum> 1 2 6 2 13 -2 15 2 16 -2 18 6
~zund 0 -4 1 -2 11 18 13 9 18 -12
~zung 11 15 14 -4 18 -3
~zur> 1 2 4 2 11 2 14 -5 16 -2 18 7
~zusa 5 3 6 -3 14 -4 18 7
~zust 0 2 6 -2 14 5 16 2
~zwei 5 8 7 -5 9 2 14 4 16 2 18 -8
~zwis 5 8 16 -5 18 6
~zzin 5 -2 7 4 9 -2 10 -2 14 -2 15 -2 16 -3 17 15
~абер 6 2 7 -2 13 2 18 2
~абки 9 4 18 -2
~абув 5 -3 12 -9 14 4 16 -2 18 11
~абус 12 4 15 2
~абут 7 -2 9 2 16 7 18 -2
~ава> 7 -8 9 13
~аваж 6 -4 10 6 14 6 18 -3
~авал 5 2 6 12 10 -6 14 -6 16 -2 18 6
~авар 6 -2 7 4 9 7 11 -3 14 4 18 -3
~авес 2 6 18 5
~авжд 6 2 7 -2 13 2 18 2
~авил 7 2 9 -3 16 2 18 4
~авка 14 6 17 2 18 -3
~авму 7 -2 14 2 16 -6 17 3 18 5
~ався 4 14 9 4 12 2 14 -6 15 3 16 -2 18 -8
~авто 4 -4 5 -3 9 -2 13 -2 14 3 18 8
~автр 0 2 16 -3 18 7
~агат 5 -2 7 -2 9 -3 10 -2 14 10 16 3 17 -2 18 4
~агин 16 2 18 2
~агою 12 4 15 -2
~агує 18 3
~адат 5 4 7 -3 9 -4 18 7
~адаю 6 5 14 3 16 -5
~адає 2 -2 6 5 7 -2 10 9 12 3 14 -5 18 -4
~адит 16 -8 18 10
~адні 18 4
~адут 7 -5 9 14 11 -2 18 -3
~ажки 2 2 6 -2 14 -2 17 3 18 2
~азд> 3 3 14 3
~азда 4 2 9 3 14 -2
~азов 0 -2 9 -2 11 4 18 3
~азом 0 7 7 2 13 -2
~азон 3 -8 6 -5 14 7 16 5 17 -4 18 10
~азу> 0 2 3 2 16 2
~азці 4 3 14 -2 15 2 18 3
~азі> 9 -3 11 2 16 3
~азів 18 3
~аида 16 -6 18 9
~аион 7 2 9 -3 16 2 18 3
~аиті 18 4
~акли 3 -6 18 4
~аков 4 14 7 3 9 4 14 -2 18 -11
~акон 5 2 6 -11 8 -2 14 -2 16 12 18 7
~акри 1 2 2 -2 4 -3 7 2 8 -4 10 3 14 5 18 2
~акт> 7 -5 9 5 15 2
~ала> 1 -3 8 2 9 -2 14 -4 16 2 18 9
~алас 10 2 13 5 14 -4 16 -2
~алат 7 4 18 4
~але> 7 -4 11 4 14 2 18 2
~алег 4 2 9 3 14 -2
~ален 7 2 9 5 11 8 12 3 14 -2 16 -2 18 -7
~али> 0 -2 3 3 6 -2 7 -11 8 5 9 -2 10 -2 11 -2 12 -2 13 -2 14 2 15 4 16 15 17 -2
~алив 1 -3 2 3 6 2 7 2 18 -2
~алис 2 -2 3 2 7 -2 9 -2 17 2 18 8
~алит 6 12 7 -2 9 2 14 -6 16 -2 18 -2
~алка 2 8 13 -4 14 4 16 6 18 -7
~алки 13 3 14 -2 16 7 18 -4
~алко 6 9 8 -2 9 -3 13 -2 16 3
~ало> 7 12 9 -6 10 -5 12 8 14 -6 16 -3 18 4
~алос 5 2 9 -5 18 10
~альн 2 8 10 -3 12 2 13 4 14 3 16 -2 18 -6
~альт 6 -3 14 7 18 -2
~алюв 5 -2 12 10 14 -6 16 21 18 -12
~алюж 7 -3 9 4
~алює 11 6 18 -2
~алі> 2 -2 7 -2 9 3 11 -2 15 -2 16 2 18 8
~аліз 0 -3 6 10 7 4 9 4 14 -3 15 -2 16 -3 17 4 18 -5
~ама> 5 2 6 -10 9 -2 16 15
~амав 0 2 9 5 12 3 14 -5 15 5 18 -3
~амал 8 7 10 2 13 5 14 -7 16 -3
~аман 8 2 10 -2 14 11 16 -3 18 -2
~аме> 1 -4 5 4 7 3 9 -4 10 -2 11 4 16 -2 17 -2 18 10
~амер 6 -3 13 4 15 4 18 -2
~ами> 3 -2 4 -2 5 14 7 15 9 -5 10 -2 13 -2 14 -5 15 -2 16 -3 18 -4
~амик 2 3 8 15 14 -6 18 -2
~амкн 5 3 8 5 14 -3
~амо> 12 3 16 -2 18 5
~амок 5 3 8 6 10 -2 14 -6 15 8 16 -2
~ампа 10 13 12 -4 18 -2
~ампо 10 9 18 -4
~амін 7 2 9 2 10 3 12 3 16 -2 18 -7
~ана> 7 -3 9 5 14 25 16 -4 18 -12
~анал 7 4 9 6 16 -3
~анг> 7 5 9 -5
~анду 10 2
~ании 8 2
~анку 3 -3 7 -2 9 3 11 -3 14 -2 17 16 18 -4
~ання 3 2 7 -3 9 5 10 4 14 -4 16 -2 17 3
~анні 7 -4 9 6 14 4 18 -3
~ано> 0 16 4 2 7 -2 9 5 11 -10 13 5 14 -2 16 -2 18 -5
~анов 0 -5 9 -2 10 2 16 4 18 3
~анує 5 3 8 -2 12 -2 18 3
~анці 0 2 3 -2 15 -2 18 10
~анчи 16 -6 18 9
~ані> 1 3 4 -4 8 4 14 3 16 -2 18 5
~анія 12 2 14 -2 18 5
~апад 2 -3 10 10 12 4 18 -5
~апал 11 6 18 -2
~апах 9 5 14 -3 16 7 18 -2
~апає 11 3
~апис 18 4
~апто 18 4
~апіз 14 2 16 -3 18 4
~араз 3 3 14 3
~арах 9 -5 14 2 18 6
~арб> 4 3 14 -2 15 2 18 3
~арба 14 4
~арбу 14 15 18 -7
~арея 11 6 17 -2
~ари> 4 3 9 -2 10 -2 18 2
~ариф 14 2
~арко 4 -5 10 2 14 -3 15 -2 17 3 18 7
~арку 9 -2 11 2
~арод 2 6
~аром 14 7 18 -2
~арти 0 4 3 3 8 7 9 2 10 -2 11 -6 14 -5 15 3
~аряч 7 2 9 5 11 13 14 -2 16 -2 18 -7
~арі> 7 3 9 -2 14 -4 16 2 18 5
~аріи 6 -2 9 3 14 5 18 -2
~арія 7 4
~асад 6 -11 14 4 16 14 18 -3
~асил 3 -6 18 4
~аска 0 -4 9 2 11 -2 14 7 18 2
~асну 2 2 6 -2 14 -2 17 3 18 2
~асти 0 2 6 -4 7 -2 9 6 14 7 16 -2 18 -3
~астр 5 2
~астя 14 -2 18 7
~асуд 3 -6 18 4
~асфа 6 -3 14 7 18 -2
~ась> 9 8 10 2 13 4 16 -2 18 -8
~ася> 6 2 13 -2 16 -2 18 7
~ата> 1 5 16 -2 18 3
~атал 7 4 18 4
~атар 1 -2 11 8 15 5 17 -2 18 -3
~ати> 1 3 2 -2 4 -3 9 2 16 -2 18 3
~атис 0 2 5 2 9 -2 16 -5 18 6
~атки 16 3
~ато> 5 -2 7 -2 9 -3 10 -2 14 10 16 3 17 -2 18 4
~аток 6 2 14 -2
~атол 18 5
~атоп 16 2
~атор 9 -2 10 -2 11 3 13 4
~ату> 9 2
~атур 11 2
~атчи 1 -2 15 6
~ать> 6 -2 12 2 14 6 17 7 18 -2
~аті> 7 9 14 -2 18 -2
~ахил 6 5 13 -2
~ахне 0 5 13 -2
~аход 10 2 14 -2 16 -4 17 2 18 6
~аху> 6 12 10 -2 14 -5 18 2
~ахув 9 -5 14 2 18 6
~ахун 0 -3 3 -2 9 2 14 2 18 6
~ацює 5 -2 7 -2 10 4 12 5 13 3 14 -4
~ація 0 -3 11 2 15 -2 17 5 18 2
~аціі 1 -16 9 2 16 8 18 10
~ачил 18 3
~ачин 5 -2 10 -2 12 2 14 10 16 -2 18 3
~ачує 9 -2 18 2
~аше> 0 -5 13 3 18 5
~ашен 18 6
~ашин 0 -3 2 7 6 -2 9 -2 10 -3 13 4 16 -2 17 4
~ашно 3 11 10 2 18 -8
~ашом 4 2 17 -3 18 2
~ащал 2 -2 3 2 7 -2 17 2 18 4
~аюся 4 2 13 3 16 -2 18 6
~ают> 0 -3 9 5 13 3
~ають 0 -3 1 -2 2 -3 3 -2 4 2 7 2 8 -3 9 -3 11 -2 12 -2 14 3 15 7 17 23 18 -17
~аяву 0 3 14 -3 18 3
~аємо 0 -5 7 21 9 -2 13 2 14 -5 16 -2 18 -2
~аєть 0 3 2 3 4 7 6 6 7 2 8 7 9 -3 10 4 11 -2 14 -7 16 -3 17 -2 18 -15
~аіна 0 -5 9 2 16 2 18 4
~бабу 12 4 15 2
~бага 5 -2 7 -2 9 -3 10 -2 14 10 16 3 17 -2 18 4
~балк 6 9 8 -2 9 -3 13 -2 16 3
~бало 18 3
~бата 1 -2 11 8 15 5 17 -2 18 -3
~бать 14 2
~бачи 18 3
~бвал 6 3 16 -2
~без> 1 2 4 -2 8 2 9 8 10 4 11 -3 14 -2 16 -2
~беру 6 2 7 -2 13 2 18 2
~бето 14 3 16 -2 18 3
~бив> 3 -11 4 -2 15 5 17 -5 18 17
~били 2 9 8 4 10 -3 14 -2 16 -2
~бира 7 7 14 -3 18 -2
~бита 9 2 10 3 14 6 16 -2 18 -3
~бите 16 4
~бити 0 -3 3 -2 14 3 16 2 18 5
~бкии 9 4 18 -2
~блен 2 -5 14 -2 16 2 17 2 18 6
~блуп 14 2
~блі> 7 -4 10 -2 14 -4 16 2 17 17 18 -3
~бна> 4 2 9 -2 11 4 14 2 18 3
~боил 2 3
~боку 0 -5 1 2 9 2 14 -2 18 7
~борг 3 -4 14 4 18 2
~бори 18 9
~боту 9 -2 18 3
~боял 6 2 7 -2 13 2 18 2
~брат 5 3 6 6 14 -2
~бращ 2 -2 3 2 7 -2 17 2 18 4
~брии 7 2
~брог 14 -3 16 3 18 5
~бруд 12 3 16 3
~брыи 6 3 9 -2 14 5
~бріз 6 -4 14 4 16 6 18 -2
~бува 9 3 14 4 18 -2
~буде 15 2
~буди 6 3 7 -2 9 4 12 2 14 -2 15 -2 17 -2 18 4
~буду 18 8
~будь 0 -4 9 2 11 -2 18 6
~була 1 -3 5 3 9 -3 11 2 18 10
~було 14 4
~буру 6 4
~бус> 14 2 16 -3 18 4
~буся 12 4 15 2
~буть 7 -2 9 2 16 7 18 -2
~бють 3 9 6 -3 14 3 17 -4
~бєть 2 12 13 -6
~бігт 6 2 13 3
~біль 1 2 5 -2 6 2 12 2 14 -4 18 4
~біля 0 3 3 3 8 -2 10 6 11 -2 12 -6 14 5 18 2
~білі 5 -3 6 2 9 -2 11 2 14 3 18 2
~біця 0 3 7 -2 14 2 16 -3 18 2
~вав> 5 -2 12 11 18 -6
~ваго 12 4 15 -2
~важа 6 -4 10 6 14 6 18 -3
~важк 0 3 6 -2 7 -2 9 2 10 12 14 -7 16 -3 17 3
~вазо 3 -8 16 3 17 -4 18 13
~вал> 14 13 16 -2 18 -6
~вали 6 12 7 -2 9 -5 10 -2 13 -2 14 -8 16 13 17 -2
~вало 5 2 7 13 9 -6 10 -5 14 -5 18 7
~валь 9 3
~валі 2 -2 7 -2 11 -2 15 -2 16 2 18 8
~ванн 7 -2 9 7 14 4 16 -2 18 -4
~вані 4 -4 8 5 14 -3 18 4
~варт 0 4 3 3 8 7 9 2 10 -2 11 -6 14 -5 15 3
~варі 6 -2 7 5 9 2 14 5 18 -2
~вас> 4 2 13 3 16 -2 18 6
~вати 7 -3 8 -2 9 5 14 17 16 -6 18 -7
~вач> 9 8 14 -3 18 -2
~ваше 0 -5 13 3 18 5
~ваю> 7 2 15 5 18 3
~вают 0 -3 5 2 7 8 8 -4 9 -3 10 -2 12 -2 14 3 16 -2 17 19 18 -13
~ває> 0 -4 9 8 10 8 11 -2 14 -4 16 2 18 -6
~ваєм 0 -5 13 3 18 5
~ваєт 7 8 9 -3 18 -3
~ввім 6 -2 11 5 14 4
~вго> 6 3 9 -2 10 -2 11 2 12 3 14 -7 18 11
~вдом 7 2 9 -3 14 -3 18 10
~вдяч 4 2 9 3 14 -2
~вели 18 4
~вемо 4 2
~вере 1 13 10 -3 11 5 12 -3 14 -5 17 -2
~верн 1 2 2 -2 4 -2 10 3 17 2 18 5
~верс 1 9 6 5 9 -2 12 2 14 -4 15 3 16 -6 18 -3
~верт 9 -2 10 -2 13 2 14 -2 15 4 16 -3 18 8
~верх 5 15 7 3 10 -2 11 -2 12 7 15 -2 16 -2 17 13 18 -22
~веря 8 2 14 -4 15 19 18 -9
~вері 1 -2 5 8 8 7 9 -2 10 -2 13 -2 14 9 16 -5 18 -5
~весн 2 6
~весь 7 -2 8 3 15 -2 16 -2 17 11 18 -3
~вета 2 -2 3 2 7 -2 17 2 18 4
~вече 7 -2 10 4
~вечо 17 3 18 -2
~вечі 1 4 2 -2 7 6 8 3 14 -3 15 -2
~вжди 6 2 7 -2 13 2 18 2
~вже> 5 9 7 4 10 -2 11 9 14 -4 15 -2 16 -2 17 -2 18 -2
~вжит 6 2 14 -2 16 -4 17 2 18 7
~виби 8 5 10 13 13 -2 14 -3 18 -5
~виве 1 -4 16 8 18 -2
~видк 4 -2 5 2 9 -4 18 12
~вии> 6 2 9 -2 11 2 14 -2 16 3
~виит 5 2 14 4
~вила 8 8 14 -7 18 6
~вили 7 -2 9 4 18 3
~вило 7 2 9 -3 16 2 18 3
~вими 2 -5 10 17 18 -4
~вимк 0 2 7 -3 9 5 12 5 13 -2 18 -3
~вимо 7 4 18 4
~вино 6 -2 7 6 9 -7 12 2 18 3
~випа 4 2 6 10 14 -4 18 -3
~вирі 3 3 10 2 14 -2 17 2
~виса 2 2 6 -5 14 -2 16 9
~висе 3 -2 10 2 14 -2 18 3
~виси 5 17 6 -9 7 -2 9 2 14 -2 16 10 18 -10
~вита 0 -3 3 -2 13 3 14 3 18 5
~вити 7 3 9 -2 10 3 14 6
~витк 7 2 9 -3 16 2 18 3
~витя 5 11 7 -2 10 -2 12 -6 13 10 18 -6
~вихі 17 9 18 -3
~вка> 7 -2 9 3 11 -2 13 4 14 3 18 -2
~вклю 11 2 14 14 18 -7
~влен 0 -6 13 3 18 3
~вмик 7 -2 13 4
~вмув 7 -2 14 2 16 -6 17 3 18 5
~вно> 9 3
~вноч 10 2 17 7 18 -5
~вні> 10 2 14 -2 16 5
~вого 0 -3 1 3 13 -2 18 3
~вода 2 2 7 14 9 10 10 -2 14 -3 16 -2 18 -11
~води 2 7 7 -3 9 11 10 -2 11 7 13 -4 14 2 18 -8
~водк 2 2 10 -3
~водо 9 3 16 3
~воду 2 -3 4 -2 7 -8 9 16 10 2 11 -2 16 3 18 -2
~воді 1 10 9 -2 16 -4
~вом> 3 2 7 2 16 2
~вона 2 5 4 3 14 -5 16 -3 17 -2 18 5
~вони 0 2 7 2 10 -2 12 -2 13 3 14 -2 15 4 16 -2
~воні 1 -3 3 -3 14 3 18 7
~воро 18 3
~вору 5 -3 14 5 18 2
~ворі 1 -3 3 -2 6 -4 7 9 14 5 15 13 16 2 17 -2 18 -10
~восе 18 3
~воі> 2 -3 10 2 14 -4 15 5 17 3
~впав 4 2
~впал 0 -3 3 2 9 -2 14 -3 16 2 18 6
~впас 6 -3 14 5
~все> 1 20 9 -3 10 -3 11 2 14 -4 15 -2 16 -5 18 2
~вста 0 -4 9 -2 14 3
~всти 7 24 9 -2 14 -5 16 -2 18 -8
~всьо 4 2 9 4 11 -4 13 2 14 -2 16 -2 18 5
~вся> 1 -2 4 9 6 3 7 -2 10 -3 16 -6 17 -2 18 3
~всі> 3 -3 9 -2 14 2 18 5
~вто> 4 -5 16 2 18 4
~втоб 14 2 16 -3 18 4
~втом 5 -3 6 2 9 -2 11 2 14 2 18 2
~втра 0 2 16 -3 18 7
~вуть 4 3 14 -2 15 2 18 3
~вход 6 2 8 -2 10 2 14 -4 18 6
~вхід 8 5 10 -2 14 4 16 -2 18 -2
~вчав 6 2 15 2
~вчал 6 2 14 -4 18 7
~вято 6 7 8 -2 14 -2 17 2 18 2
~вівс 11 6 12 -2 14 -5 18 8
~від> 0 16 1 -4 2 9 4 -3 9 -2 10 -2 11 -9 13 -2 14 -4 16 4 18 4
~віда 7 -2 9 7 13 -2 14 -3 15 2 16 -2 18 3
~відд 12 3 16 -2 18 5
~відк 0 -4 6 -2 10 -2 14 5 16 -2 18 6
~відн 7 -3 9 4 10 3 14 4 18 -3
~відп 2 -2 5 2 6 -2 10 2 13 -2 14 7 16 -2
~відр 7 17 9 -2 14 -2 18 -6
~відс 9 13 11 -2 18 -4
~відт 2 -2 15 2 18 4
~відч 13 2 14 5 16 -2
~відь 5 4
~віді 2 -3 10 2 17 3
~візо 14 -3 18 9
~віин 1 5 16 -2 18 3
~віис 6 2 7 -2 13 2 18 2
~вік> 9 2 12 -3
~вікн 1 9 9 -2 14 2 16 -2 17 2 18 -2
~віль 10 2 14 -2 16 -2 17 4 18 5
~вімк 0 -5 6 -2 11 4 13 2 14 3 18 6
~він> 3 5 4 12 5 7 9 -2 10 -3 11 3 12 -6 14 -7 16 -3 17 -3
~вір> 8 4 14 16 18 -12
~віри 14 2
~вірк 18 5
~віта 3 -4 4 -2 8 -2 12 2 18 12
~віте 4 3 9 -2 10 -2 18 2
~віти 2 2 9 -3 12 7 14 -3 18 7
~вітл 1 4 5 2 9 -2 10 23 12 -2 14 -7 15 -2 16 -2 18 -7
~гав> 2 -2 15 2 18 4
~газ> 0 -4 3 -2 6 -2 9 -2 10 -2 11 -2 13 2 14 9 16 -3 18 11
~газо 0 2 6 -4 9 -2 11 3 13 -2 14 5
~газу 0 2
~гано 0 16 4 2 7 -2 9 6 11 -10 13 5 18 -8
~гара 3 3 14 3
~гаря 7 2 9 5 11 13 14 -2 16 -2 18 -7
~гато 5 -2 7 -2 9 -3 10 -2 14 10 16 3 17 -2 18 4
~гаєм 7 24 9 -2 14 -5 16 -2 18 -8
~геро 4 3 14 -2 15 2 18 3
~гим> 18 5
~гину 16 2 18 2
~гла> 6 3 14 -3
~гли> 6 -2 16 3
~глиб 0 -5 9 2 16 2 18 4
~гнав 4 3 9 -2 10 -2 18 2
~гнув 18 4
~гніт 5 11 8 2 12 -6 18 -4
~гово 3 -6 9 13 11 -3 12 5 14 -2 18 -2
~годи 5 28 12 -8 14 -2 16 -2 18 -7
~годн 8 16 18 -12
~голе 2 3 10 -2
~голо 6 11 7 -2 14 -4
~гори 1 4 5 2 9 -2 10 -2 13 9 14 -2 18 -6
~горо 6 -7 14 15 18 -2
~горщ 3 -4 4 -2 12 2 18 9
~горя 9 14 11 -3 18 -4
~горі 1 4 10 6 13 -2 18 -3
~гою> 12 4 15 -2
~грож 3 4 9 -2 18 3
~гріє 9 -2 13 4
~гти> 6 2 13 3 14 -2
~гуде 13 2
~гуля 1 4 2 -2 7 5 10 -2 11 3 14 -2 16 2 18 -2
~гує> 18 3
~гідь 4 2 9 3 14 -2
~гілк 6 4 14 -8 16 9
~даду 7 -5 9 14 11 -2 18 -3
~дала 15 2
~дале 4 2 9 3 14 -2
~дало 5 2 10 -6 18 8
~дами 7 5 9 -3 12 4
~дамо 12 3 16 -2 18 5
~данч 16 -6 18 9
~дата 1 5 16 -2 18 3
~дати 5 3 7 -3 9 -3 16 -3 18 9
~датч 1 -2 15 6
~дах> 7 3 9 -2 10 -3 14 5 16 12 18 -9
~даху 6 12 10 -2 14 -5 18 2
~даю> 1 -2 3 -2 7 3 16 5 17 -2 18 6
~дают 6 4 7 -3 9 3 14 13 18 -8
~дає> 2 -2 6 4 7 -2 9 2 10 9 12 2 13 -2 14 -6 15 4 16 -2 18 -3
~даєт 0 6 4 11 11 -2 18 -6
~двал 2 -2 7 -2 9 3 11 -2 14 9 15 -2 16 4 18 2
~две> 1 -10 13 11
~двер 1 6 5 6 6 -2 7 -2 8 7 9 -3 10 -4 15 10 16 -5 17 3 18 -10
~двор 1 -5 3 2 5 -3 6 -4 7 8 11 -2 14 9 15 11 16 3 17 -2 18 -11
~двів 11 6 12 -2 14 -5 18 8
~двір 8 4 14 17 18 -13
~ддам 12 3 16 -2 18 5
~деи> 2 -2 4 2 9 2 11 -2 18 4
~демо 14 2
~ден> 10 4 18 -3
~день 1 -2 6 2 9 5 11 7 15 -2 16 -2 17 7 18 -10
~дере 3 2 6 2 14 8 16 -12 18 6
~деся 4 2
~деть 1 4 12 6 14 -2 16 -2
~джен 6 -4 9 3 10 3 11 -3 14 7 18 -2
~дзво 0 2 1 -2 3 -2 7 2 12 -2 15 4 16 -2 18 7
~див> 3 -4 6 2 18 2
~диви 6 2 14 -4 18 7
~дила 2 6
~дили 7 -3 14 3
~дим> 16 4
~диму 15 6
~дина 3 4 18 -2
~дини 5 15 18 -4
~динк 6 3 7 -2 9 3 12 2 14 -2 15 -2 17 -2 18 4
~дині 4 2 5 10 14 -2 18 -6
~дисп 9 8 11 -3 12 2 18 -2
~дити 0 3 3 2 4 -2 6 -2 11 -2 12 3 14 -3 16 -2 17 -3 18 5
~дить 2 8 7 -7 9 9 10 2 11 -2 12 -3 13 -4 14 -2 16 5 18 -4
~диха 0 3 1 9 4 3 9 2 16 -5 18 -3
~дка> 10 -3 11 3 14 -3 18 11
~дки> 1 3 3 3 16 -4 18 3
~дклю 0 -5 6 -2 9 2 11 -3 13 2 14 3 18 9
~дко> 5 3 7 2 9 -3 14 2 18 2
~дкри 5 2 15 2
~длог 9 -2 14 9 16 2 18 -4
~длоз 9 3
~днии 8 4 9 -3 11 3 14 -2 18 5
~дно> 8 15 11 2 18 -12
~днов 7 -3 9 4 10 3 14 4 18 -3
~днор 18 2
~дня> 7 -3 9 3 10 2 14 -3 16 4
~дні> 8 3 9 -2 12 2 14 4 16 -4 17 8 18 -4
~дніи 18 3
~дніш 18 4
~доба 18 3
~добр 6 2 9 -2 16 2 18 4
~добу 14 20 18 -12
~довг 6 3 9 -2 10 -2 11 2 12 3 14 -7 18 11
~дові 11 3
~дода 1 -2 3 -2 7 3 16 5 17 -2 18 6
~докл 18 4
~долю 1 5 16 -2 18 3
~дом> 3 -2 6 3 16 -2 18 2
~дома 7 2 9 -3 14 -3 16 10 18 4
~доми 1 2 9 3 18 -2
~домо 2 -5 15 12 18 -2
~донь 2 6 18 4
~допо 0 -4 9 5 17 -3 18 7
~доро 10 9 14 14 15 -2 16 -2 18 -12
~дорі 1 17 6 -5 7 3 9 -6 10 3 16 10 18 -13
~досі 1 -2 2 -3 3 2 7 -2 9 2 18 4
~дою> 16 3
~дпал 0 -2 1 -3 10 -2 13 4 14 4 16 4
~дпис 0 3 14 -3 18 3
~дпов 2 -2 5 3 10 2 13 -2 14 -2 16 -2 18 4
~драз 3 2 7 2 16 2
~дриг 18 4
~друг 18 5
~дста 7 2 9 -3 16 2 18 3
~дсут 9 13 11 -2 18 -4
~дтод 2 -2 15 2 18 4
~дтік 9 2
~дуже 5 2 9 -5 10 2 14 -4 16 2 17 3 18 4
~дус> 10 2
~дуть 0 15 7 -6 9 28 11 -11 14 -3 16 -2 18 -13
~дуют 18 3
~дцят 14 2
~дчин 1 2 13 2 14 5 16 -2
~дяку 3 2 5 -3 10 -2 16 -2 18 14
~дять 6 5 9 2 10 -2 12 6 14 6 16 -2 18 -9
~дячн 4 2 9 3 14 -2
~дів> 1 10 7 2 9 -4 14 -5 16 -4 17 6 18 -2
~діва 0 -5 13 3 18 5
~дід> 2 -2 15 2 18 4
~дізд 7 -2 8 12 10 -2 15 -2
~діля 18 3
~діте 6 6 16 -5 18 3
~діти 7 -2 14 2 16 -6 17 4 18 3
~дітя 18 3
~еагу 18 3
~еба> 10 2 14 25 16 -10 18 -8
~еблі 7 -4 10 -2 14 -4 16 2 17 17 18 -3
~ева> 16 -7 18 10
~ево> 6 3 14 12 16 -11 18 -2
~евом 3 2 7 2 16 2
~евір 0 2 18 2
~егов 3 -6 18 4
~егор 10 6 18 -2
~егід 4 2 9 3 14 -2
~едве 1 -10 13 11
~едзв 0 2 1 -3 3 -3 14 2 16 -3 18 8
~едив 3 2 6 2 18 -2
~един 5 10 14 -2 18 -5
~едст 7 2 9 -3 16 2 18 3
~еду> 0 4 2 3 14 -2 16 -3 18 5
~едь> 6 12 11 2 14 -3 18 -5
~ежа> 1 10 12 -2 18 -4
~ежат 14 2
~ежив 0 -5 9 2 16 2 18 4
~ежит 2 9 3 2 10 -3 14 -3
~ежі> 1 -17 7 -3 9 5 14 2 16 7 18 8
~езак 6 -12 12 2 14 -4 16 13 18 5
~екав 18 4
~екри 0 2 7 4 9 -6
~ект> 7 2 9 -3 16 2 18 3
~ектр 0 -2 9 -3 10 16 12 -3 13 3 18 -7
~еку> 18 2
~елек 0 -2 9 -3 10 16 12 -3 13 3 18 -7
~елен 3 -2 10 2 14 -2 18 3
~елеф 5 -2 6 2 12 2 14 -4 18 5
~елик 18 4
~ель> 2 8 8 5 10 6 12 3 14 -5 16 -6 18 -4
~еля> 2 -3 6 4 14 12 18 -7
~елі> 7 9 9 -3 14 -2 18 -3
~емає 1 3 9 11 10 -2 11 10 14 -3 15 -2 16 -3 18 -7
~емлі 1 -2 2 8 3 -2 7 28 10 -3 14 -3 15 -2 16 -3 17 -2 18 -14
~емно 5 2 10 -2 18 5
~емо> 1 -2 3 -2 9 -2 11 12 16 -2 17 4 18 -5
~емож 5 -3 7 -5 9 5 14 4 16 2 18 2
~емон 6 -2 7 -7 9 4 12 2 14 14 17 6 18 -9
~ена> 0 2 2 2 6 -4 10 -2 13 -2 14 7
~ене> 3 6 5 6 10 2 14 -3 18 -2
~енес 10 2
~ени> 18 3
~ение 0 -3 11 2 13 3
~ении 12 5 14 -3 15 17 18 -11
~енно 18 6
~ення 0 -3 3 -2 4 -2 7 -3 9 3 10 8 11 4 14 -2
~ено> 2 -4 3 -2 16 2 17 2 18 8
~ень> 4 -2 9 2 11 6 15 -2 16 -2 17 6 18 -4
~ені> 3 7 9 -2 12 2 13 2 14 -3 16 4 18 -3
~еодн 18 2
~епер 9 2 10 -2 15 2 16 -2 18 3
~епла 11 3
~епри 0 2 4 -3 9 6 11 -2 14 -3 16 7 18 -2
~ерах 0 -3 3 -2 9 2 14 2 18 6
~ерди 12 -3 16 8 18 -3
~ерев 6 2 14 8 16 -11 18 6
~ерег 3 -6 10 5 18 2
~еред 0 4 1 -3 5 5 10 3 11 -3 16 -7 18 7
~ереж 0 -4 7 -2 9 7 14 -2 16 2 18 2
~ерез 4 -4 5 -3 9 5 10 -2 11 -2 13 2 17 4
~ереи 1 13 9 -2 10 8 11 4 12 -3 14 -10 17 -2
~ерек 0 2 7 4 9 -6
~ерен 10 2
~ерер 0 -3 3 -2 9 2 14 2 18 6
~ерех 10 7 14 -3 18 -2
~ерил 14 10 18 -7
~ермі 1 -3 3 -3 9 2 14 2 18 6
~ерне 2 -2 4 -2 9 -2 10 9 14 -2 16 -2 17 2 18 3
~ероі 4 3 14 -2 15 2 18 3
~ерсі 1 9 6 5 9 -2 12 2 14 -4 15 3 16 -6 18 -3
~ерта 9 -2 10 -2 13 2 14 -2 15 4 16 -3 18 8
~еру> 12 -3 15 2
~ерут 6 2 7 -2 13 2 18 2
~ерха 5 20 18 -11
~ерху 5 -2 7 4 12 3 16 -2 17 18 18 -14
~ерце 7 4 18 4
~еры> 5 -2 9 -2 10 -2 12 6 14 5 16 -2 18 2
~ерях 8 2 14 -4 15 19 18 -9
~ері> 1 -2 5 8 7 -2 8 6 10 -2 13 -2 14 9 16 -5 18 -5
~есла 10 2
~есні 2 6
~есь> 7 -2 8 3 9 3 11 -2 15 -2 16 -2 17 11 18 -3
~есят 4 2
~ета> 2 -2 3 2 7 -2 17 2 18 4
~етка 10 6 18 -2
~етон 14 3 16 -2 18 3
~етче 9 8 11 -3 12 2 18 -2
~етьо 10 3
~етьс 1 4 14 -2 16 -2 18 3
~етіи 7 2 9 7 11 -3 18 -2
~етім 18 5
~ефон 5 -2 6 2 12 2 14 -4 18 5
~ець> 6 2 13 3
~ече> 7 5 9 4 10 -2 13 3 18 -3
~ечер 7 -2 10 4
~ечор 17 3 18 -2
~ечір 1 4 2 -2 7 6 8 3 14 -3 15 -2
~ешка 0 2 12 3 14 -3 15 -2 18 7
~жава 7 -8 9 13
~жать 14 2
~жає> 5 -2 10 6 12 12 14 -2 16 -2 18 -6
~жден 1 -2 7 -2 9 15 11 10 14 -3 18 -10
~жди> 6 2 7 -2 13 2 18 2
~жежа 1 10 12 -2 18 -4
~жежн 1 2 15 -2 18 2
~жежі 1 -17 14 3 16 8 18 10
~жеку 18 2
~жен> 1 4 2 -2 7 5 14 -2 16 2
~жива 0 -4 7 2 14 -2 15 4 18 6
~живе 4 2
~жити 6 2 14 -2 16 -4 17 2 18 7
~жить 2 8 3 2 7 2 9 -2 10 -3 14 -3
~жким 2 2 6 -2 14 -2 17 3 18 2
~жко> 0 3 9 4 10 11 14 -6 15 2 16 -3 18 -3
~жку> 8 3 14 -3 15 -2 16 13 18 -3
~жлив 5 -3 7 -5 9 5 14 4 16 2 18 2
~жна> 6 -5 8 2 9 -2 14 4 18 6
~жніи 5 -2 7 7 12 3 14 8 18 -7
~жоде 10 4 18 -3
~жуть 7 -2 9 5 14 2 16 -6 17 2
~жуют 10 2 14 2 18 4
~жує> 3 6
~жінк 4 4 17 -2
~жіть 0 -4 3 3 5 2 17 -2 18 8
~забе 6 2 7 -2 13 2 18 2
~зава 6 9 10 5 18 -5
~заве 18 5
~завж 6 2 7 -2 13 2 18 2
~завт 0 2 16 -3 18 7
~заги 16 2 18 2
~зазд 4 2 9 3 14 -2
~закл 3 -6 18 4
~зако 5 2 6 -11 8 -2 14 -2 16 12 18 7
~закр 2 -2 4 -3 7 2 8 -4 10 2 14 4
~зали 2 2 9 4 14 -2
~зами 2 3 8 15 14 -6 18 -2
~замк 5 3 8 5 14 -3
~замо 5 3 8 7 10 -2 14 -5 15 9 18 -4
~замі 2 2 7 2 9 2 12 3 16 -2 18 -5
~запа 2 -3 9 4 10 7 11 3 12 2 14 -4 16 5 18 -7
~запі 14 2 16 -3 18 4
~засн 2 2 6 -2 14 -2 17 3 18 2
~заст 5 2
~засу 3 -6 18 4
~зати 6 -3 14 4 16 5 18 -2
~зато 16 2
~захо 10 2 14 -2 16 -4 17 2 18 6
~заці 0 -3 7 4 9 5 15 -2 16 -3 17 5 18 -2
~зачи 5 -2 10 -2 12 2 14 10 16 -2 18 3
~заяв 0 3 11 2 14 -3 18 3
~збит 6 -2 8 -3 9 6 10 2 14 4 16 7 18 -8
~збор 18 9
~збро 3 5 18 -3
~звер 2 -2 5 -2 7 2 9 -3 14 -3 15 -2 16 -4 17 15 18 2
~звис 2 2 6 -5 14 -2 16 6
~звит 7 2 9 -3 16 2 18 3
~звон 0 2 1 -2 3 -2 7 2 12 -2 15 4 16 -2 18 7
~здал 4 2 9 3 14 -2
~здри 18 4
~зду> 4 2 10 -2 13 2 14 4 16 -3 18 4
~зді> 7 -2 14 13 16 5 18 -11
~земл 1 -2 2 8 3 -2 7 28 10 -3 14 -3 15 -2 16 -3 17 -2 18 -14
~зетк 2 4 10 5 18 -2
~зирн 18 4
~зиро 6 7 18 -3
~зко> 0 -2 3 3 14 -2 16 3 18 4
~злам 7 -2 9 3 12 2 13 3 14 3 15 3 16 -5 18 -4
~злив 0 -3 9 6 13 2 16 -2 18 -2
~змож 0 3 2 2 9 -2 13 -2 14 3 15 -2 16 -4 18 12
~змін 5 2 8 -2 12 -2 14 -2 15 19 18 -6
~зміш 9 6 18 -2
~знаю 1 2 10 2 13 -2 18 4
~знає 18 5
~знив 14 2 16 -3 18 4
~знов 0 -2 3 2 18 9
~зова 0 2
~зови 11 2 16 2 18 -2
~зово 0 -3 9 -2 11 2 18 5
~зом> 0 7 7 2 13 -2
~зпов 7 -2 9 5 14 -2 15 2
~зроб 0 -3 2 -4 3 -2 9 -2 18 14
~зрос 0 -3 4 3 13 3 18 4
~зумі 0 -5 13 3 18 5
~зупи 3 4 14 -2 18 -2
~зці> 4 3 14 -2 15 2 18 3
~зько 14 -2 16 18 18 -7
~зібр 6 2 14 -2 18 3
~зів> 18 3
~зірв 7 5 8 5 9 -5 14 -4 16 -3
~ибок 0 -5 16 2 18 4
~ибра 5 3 6 5 18 -4
~ивал 9 2 18 4
~иваю 5 2 7 4 8 -4 9 -2 12 -2 14 5 15 4
~иває 0 -4 7 6 9 6 10 7 11 -2 14 -4 16 2 18 -7
~ивез 1 -4 16 8 18 -2
~ивем 4 2
~ивил 6 2 14 -4 18 7
~иво> 5 -3 7 -5 9 5 14 4 16 2 18 2
~ився 6 2 12 -2 14 11 16 -5
~ивут 4 3 14 -2 15 2 18 3
~игає 7 24 9 -2 14 -5 16 -2 18 -8
~игну 18 4
~идан 16 -6 18 9
~иде> 7 4 14 -2 18 2
~идет 1 5 16 -2 18 3
~идка 4 -3 11 2 14 -3 18 12
~идко 5 3 7 2 9 -3 14 2 18 2
~идор 1 19 7 4 9 -5 10 5 14 -3 16 -4 18 -9
~ижде 1 -2 7 -2 9 9 11 11 14 -2 18 -7
~ижку 8 4 18 3
~изу> 0 -5 14 -2 16 2 18 4
~изьк 14 -2 16 18 18 -7
~иити 5 2 14 4
~иишо 10 10 14 -3
~ика> 7 -2 9 12 11 -2 14 -2 15 3 16 -6 17 6 18 -2
~икав 3 -6 18 4
~икач 2 -2 10 10 18 -3
~икаю 2 -2 6 -2 10 9 13 -2 14 2
~икає 7 -2 8 12 9 -2 10 10 13 5 14 -10 18 -4
~ики> 3 -4 7 2 9 -2 12 3 14 -2 18 10
~икии 12 3 16 -2 18 6
~иким 3 2 7 2 16 2
~иком 6 2 9 3
~ику> 16 3
~ила> 2 6 9 -2 14 7 16 -2 18 -3
~илас 9 7 13 -2
~илер 2 3
~или> 0 -3 2 4 4 -2 6 -3 7 -5 8 2 9 5 11 -3 14 3 15 -2 16 -2 18 9
~илил 13 -2 14 4
~илка 3 3 6 -3 13 4 16 -2 18 4
~ило> 7 5 9 -5 16 2 18 3
~ильн 13 4 18 3
~ильс 3 -6 18 4
~имат 0 3 7 2 18 2
~имає 6 9 8 6 9 -2 10 6 12 -6 13 5 14 -4 16 -2 18 -4
~ими> 9 8 17 2 18 -7
~имик 2 -5 10 17 18 -4
~имит 1 3 12 6 16 -2 18 -3
~имкн 0 2 7 -3 9 5 12 5 13 -2 18 -3
~имо> 5 10 6 2 11 -3 12 4 14 6 15 -2 16 -5 17 -2 18 -9
~имов 7 4 18 4
~иму> 15 6
~ина> 0 6 3 3 4 -2 9 7 11 -2 13 4 16 -3 18 -7
~ини> 0 -2 2 7 5 10 6 -4 10 -2 13 -5 15 -2 16 -2 17 3 18 3
~инка 18 5
~инку 6 4 7 -2 9 4 11 -2 12 4 14 -3 15 -2 17 -2 18 4
~ино> 10 2 12 2 18 -2
~ином 6 -2 7 2 9 -3 14 7
~иною 7 7 9 -6
~инст 15 2
~ину> 1 4 3 8 5 13 9 -2 12 -8 16 -2 17 -4 18 -2
~инув 6 2 13 3 14 -2 18 6
~инул 7 -3 9 9 18 -2
~иньк 15 5
~инят 6 2 9 -2 14 5 16 -2 18 4
~иняю 5 -3 8 -2 12 3 13 2 18 8
~иняє 1 2 12 2 14 14 16 -2 18 -10
~ині> 4 2 5 9 6 -2 7 -4 10 -2 13 3 14 2 18 -6
~иого 1 -4 6 2 7 -2 12 3 13 2 14 -2 16 3
~иону 7 2 9 -3 16 2 18 3
~ипал 7 -12 9 4 14 11 18 -2
~ипар 4 -5 6 2 14 -2 16 2 18 4
~ипає 6 6 18 -3
~ипит 0 5 12 3 18 -2
~ири> 7 -4 9 5 14 -2 16 2 17 2 18 -3
~ирну 18 4
~иро> 3 3 14 3
~ирок 6 7 18 -3
~иру> 0 16 7 2 8 10 9 -4 11 -10 14 -5 18 -4
~ирі> 0 -7 3 5 7 2 9 2 10 -2 11 -2 15 3 17 -2 18 5
~иріш 3 3 10 2 14 -2 17 2
~исал 0 3 14 -3 18 3
~исан 18 4
~исаю 6 -4 14 -2 16 9
~исел 3 -2 10 2 14 -2 18 3
~исит 6 -9 7 -2 9 2 16 12
~иск> 7 -2 9 5
~испе 9 8 11 -3 12 2 18 -2
~истя 1 -4 9 2 16 9 18 -4
~ись> 2 -4 3 2 5 3 6 11 7 -2 14 -7 18 2
~иськ 6 2 7 -2 13 2 18 2
~исьм 2 -3 5 4 9 -2 17 2
~ися> 0 2 5 9 6 -3 7 -6 12 -2 14 4 16 -5 18 5
~ита> 0 2 6 2 9 2 10 2 13 -3 14 5 16 -2 18 -3
~итал 8 4 18 3
~итан 0 -3 9 -2 10 3 13 2 18 5
~ите> 5 -3 7 -2 9 6 11 -2 12 6 14 5 16 2 18 -5
~ити> 1 -2 4 -2 6 -3 8 5 9 -3 10 6 11 -2 14 8 15 -2 16 -6 18 2
~итии 16 3
~итин 0 5 3 3 4 -2 11 -2 15 2 17 -3
~итис 6 9 7 -6 9 5 18 -2
~итка 6 -8 14 16 18 -2
~итку 7 2 9 -3 16 2 18 3
~итов 2 3
~иток 14 2
~иття 9 3 15 2
~ить> 2 5 6 -3 7 -3 9 3 10 -4 12 -2 13 2 15 5 16 5 18 -7
~итьс 7 -5 9 5 12 6 13 5 18 -4
~иті> 0 -2 1 2 10 -2 13 3 18 3
~ифон 9 3
~ихат 0 3 1 10 4 -2 9 3 16 -5 18 -2
~ихід 17 9 18 -3
~ичит 0 -3 4 2 5 4 12 -2 17 3
~ични 7 -3 14 3
~ишла 9 -2 18 3
~ишов 10 10 14 -3
~ишут 16 2 18 2
~ищі> 1 6 7 2 9 -2 10 -6
~иємн 0 -3 9 6 14 -3 16 7 18 -2
~кав> 3 -6 18 7
~каза 0 -3 6 -2 12 2 13 3 18 5
~казц 4 3 14 -2 15 2 18 3
~кала 7 3 9 12 14 -2 18 -5
~калю 7 -3 9 4
~ками 18 5
~кана 7 4 9 6 16 -3
~канц 0 2 12 3 14 -3 15 -2 18 7
~капа 11 3
~карб 4 3 14 -2 15 2 18 3
~кат> 14 -2 18 4
~кач> 2 -2 10 10 18 -3
~кают 2 -3 4 2 9 -2 10 4 11 -2 14 -9 16 -2 17 19 18 -2
~кає> 4 2 5 4 7 -3 9 8 13 -2 14 -2 17 -2 18 -4
~каєт 7 -2 8 12 9 -2 10 9 13 5 14 -10 18 -5
~квар 0 4 3 3 8 7 9 2 10 -2 11 -6 14 -5 15 3
~квит 0 -3 3 -2 13 3 14 3 18 5
~квіт 3 -4 4 -3 9 -2 10 2 12 2 14 -2 17 -2 18 17
~кии> 9 7 11 -2 12 2 18 2
~ким> 3 3 6 -2 14 -2 17 2 18 2
~кину 6 2 13 3 14 -2 18 6
~клад 11 2 18 5
~клик 1 2 3 -6 12 5 18 2
~кло> 6 6 14 -2 16 4 18 -3
~ключ 0 -5 6 -3 9 6 10 -2 11 -2 14 12 15 8 16 -2 17 -2 18 -5
~кна> 1 12 18 -6
~кнам 3 2 14 -2 17 4
~кнен 0 2 12 6 13 -2 18 -3
~книж 8 4 18 3
~кно> 18 5
~кнул 5 3 7 -3 9 5 18 -2
~кнут 0 -5 6 -2 8 4 9 -2 11 4 13 2 18 6
~кова 4 -5 6 2 14 -2 16 2 18 4
~кови 7 4 9 5 18 -5
~коже 1 4 2 -2 7 5 14 -2 16 2
~кози 6 7 18 -3
~коли 0 -4 2 3 6 -2 7 -5 9 6 12 2 13 -2 14 -2 17 -2 18 9
~коло 0 7 4 -4 9 3 11 -3
~ком> 3 -3 6 2 9 2 12 4 16 -2 17 6 18 -4
~комо 5 2 7 6 9 -2 14 -2 16 -2 17 3
~комп 12 2 14 -2 18 5
~кон> 5 2 6 12 8 -2 12 -2 18 -2
~кона 2 -3 14 -2 16 6 17 2
~конн 6 -9 8 -2 12 2 13 -2 14 -2 16 12 18 4
~конф 1 -10 13 12
~коня 2 -2 15 2 18 4
~коні 6 -5 9 -2 10 2 14 2 18 8
~кори 1 19 7 4 9 -5 10 5 14 -3 16 -4 18 -9
~коте 11 15 18 -7
~кою> 5 3 7 4 9 -3 16 2
~кран 9 8 18 -3
~краі 0 -5 9 2 16 2 18 4
~крив 5 2 7 3 8 -4 9 2 14 4 15 2 16 2 18 -3
~криз 0 -5 9 2 16 2 18 4
~крил 1 2 4 -2 10 3 17 2 18 5
~крин 15 5
~крип 12 3 14 8 17 -4 18 -2
~крит 0 2 2 8 7 3 9 -3 15 -7
~крич 0 -3 5 3 12 -2 17 11 18 -5
~кров 4 5 17 -2
~кріз 0 -3 4 3 13 3 18 4
~ктри 10 14 12 -3 18 -6
~ктро 0 -2 9 -3 10 4 11 2 13 4 18 -2
~куль 2 -2 15 2 18 4
~кухн 1 -3 5 2 10 -2 13 2 18 5
~кущі 16 -6 18 9
~кую> 3 2 5 -3 10 -2 16 -2 18 14
~куют 9 -2 11 2
~ків> 9 -2 10 -2 14 17 18 -6
~кіль 14 2
~кімн 7 9 8 -6 14 6 18 -2
~кіос 12 2 14 -3 18 6
~кіро 6 3 12 2 14 -2 18 3
~лабк 9 4 18 -2
~лад> 11 3
~ладн 18 4
~лама 6 -8 7 -2 8 6 9 2 12 4 13 2 15 2 16 5 18 -5
~ламп 10 21 12 -4 14 -2 18 -5
~лан> 1 -16 14 7 16 7 18 7
~ланг 7 5 9 -5
~лану 5 2 8 -2 12 -2 14 7
~ласк 0 -4 9 2 11 -2 18 6
~лась 9 8 10 2 13 4 16 -2 18 -8
~лася 6 2 13 -2 16 -2 18 7
~лата 7 4 18 4
~лати 10 2
~лачу 9 -2 18 2
~лдат 1 5 16 -2 18 3
~легі 4 2 9 3 14 -2
~ледв 1 -10 13 11
~ледь 6 12 11 2 14 -3 18 -5
~лежа 14 2
~лежи 2 9 3 2 10 -3 14 -3
~лект 0 -2 9 -3 10 16 12 -3 13 3 18 -7
~лем> 4 3 9 -2 10 -2 18 2
~лена 2 3 10 -2
~лени 0 -3 11 2 13 3
~ленн 0 -3 3 -2 7 -2 10 4 11 7
~лено 2 -4 14 -2 16 2 17 2 18 6
~лені 12 3 16 -2
~лефо 5 -2 6 2 12 2 14 -4 18 5
~либо 0 -5 9 2 16 2 18 4
~лива 2 2 7 4 13 2 18 -2
~ливо 5 -3 7 -5 9 7 14 5
~ливс 6 2 14 11 16 -2 18 -5
~ливу 0 -3 4 3 9 5 14 -2 15 2 16 -3 18 2
~лизь 14 -2 16 18 18 -7
~лика 1 2 3 -6 9 3 14 2 18 3
~лики 3 2 9 -2 12 2 18 5
~лила 6 -2 13 -3 14 5
~лими 17 2
~лист 1 -4 6 12 9 2 14 -3 16 7 18 -7
~лись 2 -3 3 2 5 2 7 -2 14 -2 15 2 17 2 18 5
~лися 5 11 7 -3
~лита 0 2 6 3 13 -3
~лити 0 3 6 11 10 -2 14 7 16 -2 18 -9
~литк 6 -8 14 17 18 -3
~лито 9 -3 11 3 16 17 18 -8
~литт 9 3 15 2
~литі 0 -2 1 2 10 -2 13 4
~личе 4 2
~лка> 2 6 3 2 6 -2 14 3 16 3 18 -3
~лки> 6 2 13 2 14 -9 16 16 18 -4
~лкон 6 9 8 -2 9 -3 13 -2 16 3
~ллєт 7 -3 9 3
~лова 7 4 18 4
~лові 6 9 12 -3 14 -2 18 -3
~лога 9 -2 14 9 16 -2
~логу 16 4
~лодн 9 5 11 3 14 -2 18 2
~лозі 9 3
~лок> 4 16 7 -2 9 2 14 -2 15 2 18 -7
~лонк 0 7 4 -4 9 3 11 -3
~лопе 6 2 13 3
~лопн 5 16 7 5 9 -5 14 -2 18 -8
~лося 5 2 9 -5 18 10
~луги 9 -2 18 2
~лупи 14 2
~льга 2 -2 15 2 18 4
~льки 6 4
~льна 9 -2 13 6 14 -2 16 -2 17 3 18 3
~льни 0 -2 5 -2 13 4 18 5
~льно 2 9 8 -2 12 3 13 -5 14 5 18 -4
~льні 10 -2 13 9 18 -2
~льст 3 -6 18 4
~льт> 6 -3 14 6 18 -2
~люва 5 -2 12 10 14 -6 16 21 18 -12
~люде 2 -2 4 2 9 2 11 -2 18 4
~люди 3 6 4 2 6 3 10 -2 12 5 14 3 18 -8
~люжа 7 -3 9 4
~лючи 0 -5 6 -3 9 7 10 -2 11 -2 14 14 16 -2 17 -2
~лями 7 -3 14 3 16 9 18 -6
~лянц 18 3
~лять 1 26 17 -3 18 -10
~ляют 3 2 14 -8 16 10
~ляєм 1 4 2 -2 7 5 14 -2 16 2
~лєть 7 -3 9 3
~ліза 0 -3 6 10 7 4 9 4 14 -3 15 -2 16 -3 17 4 18 -5
~літн 4 2 17 -3 18 2
~ліфт 5 18 6 -2 9 -3 11 -2 12 18 14 -4 15 -2 16 -3 17 -3 18 -12
~ліхт 10 8 18 -4
~лічи 0 -2 9 -2 10 2 14 2 18 4
~мабу 7 -2 9 2 16 7 18 -2
~мавс 0 2 9 5 12 3 14 -5 15 5 18 -3
~маид 16 -6 18 9
~малю 5 -2 12 10 14 -6 16 21 18 -12
~мама 5 3 9 -2 16 3
~мана 14 13 16 -4 18 -2
~мани 8 3
~мані 1 5 16 -2 18 3
~мари 4 3 9 -2 10 -2 18 2
~мати 0 3 9 -2 12 -2 13 2 18 4
~матк 16 3
~мато 6 2 14 -2 18 4
~маши 0 -3 2 7 6 -2 9 -2 10 -3 13 4 16 -2 17 4
~має> 1 2 8 4 9 9 10 3 11 9 12 -5 13 2 14 -5 15 -2 16 -3 17 -2 18 -6
~маєт 6 11 12 3 14 -3 18 -6
~мебл 7 -4 10 -2 14 -4 16 2 17 17 18 -3
~мене 3 4 5 6 17 -2 18 -3
~мені 3 8 9 -2 13 2 14 -2 16 -2
~мерд 12 -3 16 8 18 -3
~мерз 1 -2 6 -4 9 -2 11 15 13 3 14 6 18 -7
~меры 5 -2 9 -2 10 -2 12 6 14 5 16 -2 18 2
~мешк 0 2 12 3 14 -3 15 -2 18 7
~мива 9 12 18 -6
~миик 1 2 7 7 9 -5
~мика 2 -2 7 -2 8 11 9 -2 10 23 13 2 14 -10 15 -2 16 -2 18 -7
~мину 4 -2 7 -4 9 11 10 2 18 -4
~мити 7 -7 9 10
~мить 1 3 11 7 16 -2 17 -3 18 -2
~мкне 0 2 12 6 13 -2 18 -3
~мкну 0 -5 5 2 6 -2 7 -3 8 3 9 3 11 4 13 2 18 4
~млі> 1 -2 2 8 3 -2 7 28 10 -3 14 -3 15 -2 16 -3 17 -2 18 -14
~мнат 7 9 8 -6 14 6 18 -2
~мнии 0 -3 9 6 14 -3 16 7 18 -2
~мно> 5 2 10 -2 18 5
~мобі 1 2 5 -5 6 3 9 -3 11 2 18 6
~мови 7 4 18 4
~мову 5 4
~мовч 6 4 14 -5 18 6
~мога 4 -3 14 3 16 2 18 3
~могу 4 4 5 -2 9 3 14 -2
~може 3 -2 4 -4 5 2 6 8 8 11 10 -2 12 3 14 -3 16 -2 17 4 18 -6
~можл 5 -3 7 -5 9 5 14 4 16 2 18 2
~можн 6 -5 8 2 9 4 14 8 16 -2
~можу 0 4 2 2 5 3 9 -4 16 -7 18 10
~можі 0 -4 3 3 5 2 17 -2 18 8
~мок> 5 3 8 7 10 -2 14 -5 15 9 18 -4
~мока 14 -2 18 4
~мом> 2 3
~монт 6 -2 7 -7 9 4 12 2 14 14 17 6 18 -9
~море 4 3 11 3 14 -2 15 2 18 3
~моро 13 4 14 -2 18 3
~морі 4 -2 7 10 9 -3 16 8 18 -5
~мося 0 -5 9 -2 11 2 13 3 18 5
~мофо 2 -5 15 12 18 -2
~моя> 3 3 16 -2 18 4
~моє> 2 -3 10 4 14 -2 15 -2 17 6 18 4
~мпа> 10 13 12 -4 18 -2
~мпан 12 2 14 -2 18 5
~мпоч 10 9 18 -4
~мува 7 -2 14 2 16 -6 17 3 18 5
~муси 0 3 7 2 18 2
~міг> 7 4 18 4
~між> 5 20 14 -2 18 -6
~міни 5 2 7 2 8 -2 10 2 11 -2 16 -2
~мінн 0 -5 13 3 14 2 18 4
~міно 1 -3 3 -3 9 2 14 2 18 6
~міст 2 2 7 2 9 -3 10 -3 16 2 18 3
~міся 7 -3 9 11 10 3 18 -6
~міти 9 8 18 -2
~мітт 1 8 4 -2 9 -2 16 13 18 -8
~міхн 6 2 15 2
~мішу 9 6 18 -2
~нав> 4 3 9 -2 10 -2 18 2
~наве 2 6
~над> 4 2 6 5 9 4 10 -2 13 -2 14 -3 16 3 18 -2
~нада 5 4 7 -3 9 -4 18 7
~налі 0 -3 7 4 9 5 15 -2 16 -3 17 5 18 -2
~нам> 0 15 3 2 7 -5 8 3 9 7 11 -10 14 2 18 -6
~нами 3 2 6 3 13 -2 14 -2 17 4
~напа 3 3
~напи 18 4
~нара 9 -5 14 2 18 6
~наро 2 6
~нас> 5 9 7 4 8 10 9 4 10 -2 12 -3 13 -2 14 -2 16 -3 17 -2 18 -12
~наси 3 -6 18 4
~наті 7 9 14 -2 18 -2
~нах> 7 2 17 2 18 -3
~нахи 6 5 13 -2
~нашо 4 2 17 -3 18 2
~наю> 1 2 10 2 13 -2 18 4
~нає> 18 5
~ндус 10 2
~недо 14 18 16 5 18 -14
~неза 6 -12 12 2 14 -4 16 13 18 5
~нема 1 3 9 11 10 -2 11 10 14 -3 15 -2 16 -3 18 -7
~немо 1 -2 4 -2 5 -3 7 -5 9 4 11 14 14 3 18 -3
~ненн 1 2 2 -2 4 -2 10 3 17 2 18 5
~нень 1 2 4 -2 10 2 18 4
~нені 16 10 18 -6
~неод 18 2
~непр 0 2 4 -3 9 6 11 -2 14 -3 16 7 18 -2
~несл 10 2
~нет> 2 -2 3 2 7 -3 9 11 10 6 11 -3 12 4 14 -3 16 -2 18 -3
~неі> 14 -2 18 7
~нив> 9 2 12 -3 16 2 18 2
~нивс 12 -2 14 2 16 -3 18 4
~ние> 0 -3 11 2 13 3
~нижк 8 4 18 3
~нии> 0 -3 5 -3 8 3 10 -3 12 3 15 9 16 2 17 -2 18 -6
~ник> 2 -2 7 -2 9 -3 10 2 13 4 15 13 18 -6
~ника 2 2 18 2
~нико 9 3
~нити 0 2 7 2 8 -2 11 -2 16 -5 18 6
~нить 0 -3 10 2 13 3 15 5 18 -2
~них> 2 -3 6 -3 14 3 17 2
~ния> 0 -3 9 8 13 3 18 -2
~нка> 4 4 7 -3 9 5 17 -2
~нкам 18 5
~нки> 0 6 3 5 4 -4 11 -2
~нку> 3 -2 6 3 7 -3 9 5 10 -2 11 -4 12 3 14 -4 15 -2 16 -2 17 9
~нно> 14 -4 18 12
~нну> 12 2 14 -5 18 5
~ння> 0 -3 4 -2 7 -4 9 6 10 7 11 2 14 -2 15 -2
~нням 0 -3 3 -2 10 3 18 4
~нні> 7 -4 9 6 14 10 16 -5 18 -2
~нніи 14 5 18 -3
~нови 4 -2 10 3 14 3 16 3 18 4
~новл 0 -6 13 2 16 2 18 3
~новн 6 -2 12 2 14 -2 16 4 18 4
~ново 1 -3 3 -3 9 2 14 2 18 6
~нову 0 -2 3 2 11 -2 18 9
~ного 12 3 14 13 18 -7
~нок> 0 -3 3 -2 9 7 11 -2 15 4 18 2
~ному 6 8 7 2 9 -3 14 5 18 -5
~нора 18 2
~ночі 0 -3 14 -6 17 22 18 -7
~ною> 3 3 4 2 5 2 7 5 9 -6 16 2 17 -4 18 -2
~ноі> 2 11 13 -6
~нств 15 2
~нсул 9 -2 11 2 18 3
~нтан 3 -2 7 30 14 -2 17 -2 18 -12
~нту> 6 -2 7 -5 9 4 12 3 14 8 18 -4
~нув> 2 2 6 -2 7 4 9 -5 14 -2 17 3 18 2
~нувс 2 2 6 3 13 2 14 -4 16 -2 18 8
~нуит 5 -2 6 2 12 2 14 -4 18 5
~нула 9 18 13 -3 18 -8
~нуле 1 2 4 -2 10 2 18 4
~нули 5 19 7 -3 9 4 14 -3 18 -9
~нуло 7 -3 9 10 18 -7
~нуть 0 -5 6 -2 11 4 13 2 14 3 18 6
~нує> 5 3 8 -2 12 -2 18 3
~нфор 1 -10 13 12
~нце> 5 3 10 -6 18 8
~нці> 4 -2 15 -2 18 4
~нців 0 2 14 -3 18 7
~нціі 3 -3 14 3 18 3
~нчик 16 -6 18 9
~ншог 18 4
~ные> 6 -2 11 2 12 2 18 3
~нька 14 2 18 3
~ньки 9 6 11 -2 14 -4 15 5 18 -2
~ньку 2 6
~ньог 7 -3 14 3
~ням> 0 -3 3 -2 10 3 18 4
~нять 9 -2 14 5 16 -2 18 2
~няют 5 -3 8 -2 10 -2 12 3 13 2 18 11
~няєт 12 3 14 15 18 -9
~ніг> 16 2
~ніи> 3 2 7 5 12 2 13 2 14 11 16 -2 18 -9
~ніта 7 4 9 5 18 -5
~ніть 1 -3 3 -3 5 9 12 -5 15 17 16 -2 18 -4
~ніх> 4 2 17 -2 18 2
~ніхт 1 -3 9 -4 14 -2 16 2 18 8
~ніч> 8 15 14 -5 18 -2
~нічо 2 -5 14 -2 16 2 17 2 18 6
~ніше 18 4
~нія> 12 2 14 -2 18 5
~обак 5 3 14 -2 17 15 18 -3
~обал 18 3
~обва 6 3 16 -2
~обив 3 -11 4 -2 17 -5 18 20
~обил 18 4
~обит 0 -3 3 -2 14 2 18 6
~обле 2 -5 14 6 17 2 18 2
~облу 14 2
~обот 7 -2 14 2 18 3
~обра 2 -2 3 2 7 -2 17 2 18 4
~обри 7 2
~обро 14 -3 16 3 18 5
~обры 6 3 9 -2 14 5
~обрі 6 -4 14 4 16 6 18 -2
~обус 14 2 16 -3 18 4
~обіл 5 -4 6 3 9 -3 14 11 16 -2
~обіц 0 3 7 -2 14 2 16 -3 18 2
~ова> 7 3 14 18 16 -2 18 -8
~оваг 12 4 15 -2
~ован 4 -5 16 2 18 3
~овго 6 3 9 -2 10 -2 11 2 12 3 14 -7 18 11
~овер 1 7 5 12 6 3 9 -2 11 -2 12 7 14 -3 15 4 16 -6 17 -2 18 -13
~овии 6 2 9 -2 11 2 14 -2 16 4
~овил 7 -3 9 4 12 2 18 2
~овин 7 4 9 7 14 -2
~овит 7 3 9 -2 10 3 14 6
~овка 11 -2 13 5 14 -2 16 2
~овле 0 -6 13 3 18 3
~овні 10 2 14 -2 16 5
~ово> 1 -2 3 -3 9 2 18 7
~овог 0 -3 18 4
~овод 1 8 2 2 7 -2 9 2 10 -2 14 2 18 -4
~овор 3 -6 9 13 11 -3 12 5 14 -2 18 -2
~овоі 2 -3 10 2 14 -4 15 5 17 3
~овпа 6 -12 16 15
~овто 0 4 12 3 18 -2
~ову> 0 -2 3 2 5 2 6 8 10 -3 11 -3 14 -2 15 -2 16 -2 17 -2 18 5
~овча 6 4 14 -5 18 6
~ові> 6 10
~овід 2 -2 5 2 9 4 13 -2 14 -3 16 -3 18 4
~овік 9 2 12 -3
~овір 18 4
~ога> 4 -3 9 -2 14 15
~оган 0 16 4 2 7 -2 9 6 11 -10 13 5 18 -8
~ого> 0 -2 1 -2 2 -3 3 -2 5 -3 7 -3 11 -2 12 4 14 3 15 -2 16 3 17 3 18 6
~огол 2 3 7 -2 9 3 10 -2
~огор 6 -7 14 15 18 -2
~огро 3 4 9 -2 14 2 16 7 18 -4
~огу> 4 3 5 -2 9 4 10 10 14 -7 16 3 17 -2 18 -3
~ода> 2 2 7 14 9 10 10 -2 14 -3 16 -2 18 -11
~одам 7 5 9 -3 12 4
~одах 6 -2 10 -3 14 2 16 14 18 -6
~одаю 1 -2 3 -2 7 3 16 5 17 -2 18 6
~оден 10 4 18 -3
~оди> 9 12 10 -2 11 9 16 -2 18 -8
~одил 2 5 7 -3 13 6 14 2
~один 5 28 12 -8 14 -2 16 -2 18 -7
~одит 2 7 6 -3 7 -6 9 8 10 2 12 3 13 -4 14 -3 16 4 18 -3
~одка 2 2 10 -3
~одни 9 -2 11 3 18 6
~одно 8 15 11 2 18 -10
~одо> 10 2
~одоб 18 3
~одом 6 3 16 -2
~одою 16 3
~одра 3 2 7 2 16 2
~оду> 2 -3 4 -2 7 -7 8 -2 9 13 10 4 11 -2 14 2 16 2
~одят 6 5 12 9 14 6 16 -2 18 -10
~оді> 1 8 2 -2 9 -2 14 -3 16 -2 18 4
~одів 0 -4 13 2 14 -2 16 -4 17 2 18 11
~оект 7 2 9 -3 16 2 18 3
~ожа> 6 -7 14 12
~оже> 4 -4 5 2 6 8 8 11 12 3 14 -3 18 -5
~ожеж 1 -6 12 -2 15 -2 16 8 18 7
~ожен 1 4 2 -2 7 5 14 -2 16 2
~ожив 7 2 15 5 18 3
~ожли 5 -3 7 -5 9 5 14 4 16 2 18 2
~ожна 6 -5 8 2 9 -2 14 4 18 6
~ожно 9 7 14 5 18 -6
~ожу> 0 4 2 2 5 2 9 -4 14 3 15 -2 16 -3 18 4
~ожут 7 -2 14 2 16 -6 17 2 18 5
~ожую 10 2 14 2 18 4
~ожує 3 6
~ожіт 0 -4 3 3 5 2 17 -2 18 8
~оза> 6 3 12 2 14 -2 18 3
~озби 6 -2 8 -3 10 2 16 8
~озви 7 2 9 -3 16 2 18 3
~озет 2 4 10 5 18 -2
~озир 6 6
~озпо 7 -2 9 5 14 -2 15 2
~озум 0 -5 13 3 18 5
~озі> 14 8 18 -4
~озіб 6 2 14 -2 18 3
~оиле 2 3
~оказ 0 -3 13 2 16 -3 18 4
~окат 14 -2 18 4
~окин 18 6
~окла 18 4
~окри 9 2 14 -2 16 2
~оку> 0 -4 9 2 18 6
~оків 9 -2 10 -2 14 17 16 -2 18 -6
~олда 1 5 16 -2 18 3
~олем 4 3 9 -2 10 -2 18 2
~олен 2 3 10 -2
~оли> 0 -4 2 4 6 -2 7 -6 9 7 11 2 12 2 13 -2 15 -2 17 -2 18 9
~олис 2 -2 15 2 18 4
~олов 6 10 12 -3 14 -3 18 -3
~олог 14 -2 18 5
~олод 9 4 11 3 13 5 14 -2
~олон 0 7 4 -4 9 3 11 -3
~олю> 1 5 16 -2 18 3
~ома> 7 2 9 -3 14 -3 16 10 18 4
~оман 1 5 16 -2 18 3
~омат 18 5
~омоб 5 -3 6 2 9 -2 11 2 14 3 18 2
~омог 3 -2 5 -3 9 7 12 3 16 2
~омож 0 -4 3 3 5 2 17 -2 18 8
~омор 5 2 7 6 9 -2 14 -2 16 -2 17 3
~омоф 2 -5 15 12 18 -2
~омпа 12 2 14 -2 18 5
~ому> 5 -4 6 10 7 2 9 -2 11 -2 12 5 16 -3 17 -3
~оміс 9 -2 10 2 15 -2 17 3 18 6
~оміт 9 -2 18 3
~она> 2 5 4 4 9 -2 14 -6 15 -2 16 3 17 -2 18 3
~они> 3 -8 17 -4 18 13
~онив 9 2 12 -3 16 2 18 2
~онит 0 3 15 5 16 -3
~онка 7 -3 9 5
~онки 0 7 4 -4 11 -2
~онно 12 2 14 -3 18 6
~онні 14 11 16 -5 18 -2
~оноч 0 -3 17 8 18 -2
~онт> 7 -3 17 9 18 -3
~онта 3 -2 7 29 9 -2 10 -2 14 6 15 -2 16 -2 17 -2 18 -15
~онту 6 -2 7 -5 9 4 12 3 14 8 18 -4
~ону> 6 -4 9 -3 14 5 16 4 18 2
~онуи 5 -2 6 2 12 2 14 -4 18 5
~онфо 1 -10 13 12
~онце 5 3 10 -6 18 8
~оньк 2 6 18 4
~оня> 2 -2 15 2 18 4
~оні> 6 -6 9 -2 14 4 18 7
~оніт 1 -3 3 -3 14 3 18 7
~опал 7 2 11 9 14 -2 16 7 17 -2 18 -7
~опер 2 -2 3 2 9 2 10 4 11 -3 17 2 18 -2
~опец 6 2 13 3
~опла 3 -3 10 2 18 3
~опле 0 -3 7 -3 11 2 13 2 16 2
~опну 5 16 7 5 9 -5 14 -2 18 -8
~опом 0 -4 9 3 17 -3 18 8
~ора> 9 -2 11 2 14 -2 16 -2 17 6 18 3
~ораз 9 3 18 2
~орва 7 10 14 -5
~орг> 3 -4 14 4 18 2
~орем 4 3 14 -2 15 2 18 3
~ори> 5 2 18 5
~орив 7 -8 9 11 11 -3 14 8 18 -5
~орид 1 19 7 4 9 -5 10 5 14 -3 16 -4 18 -9
~орик 16 2 18 2
~орит 10 -2 12 4 13 10 18 -4
~орищ 1 6 5 3 7 2 9 -2 10 -6 18 -2
~орка 1 -10 2 8 13 7
~орог 7 -2 10 12 18 -5
~орож 5 -2 6 -7 12 4 14 23 16 -2 18 -7
~ороз 9 -2 13 3 14 6
~ору> 5 -3 14 5 18 2
~оруч 9 -2 18 3
~орщи 3 -4 4 -2 12 2 18 9
~орят 9 14 11 -3 18 -4
~оряч 9 14 11 -3 18 -4
~орі> 1 10 2 -2 3 2 6 -4 7 17 9 -7 10 5 11 -2 14 3 15 10 17 -2 18 -21
~орів 3 -6 18 4
~орід 4 -2 7 3 16 9 18 -2
~оріж 6 -6 14 3 16 17 18 -6
~орік 7 -4 9 -4 18 9
~оріл 1 4 10 5 13 -2 15 2 16 -2 18 -2
~осад 16 -8 18 10
~осві 2 2 10 3
~осен 18 3
~осил 3 3 16 -2 18 4
~осим 6 3 9 2 12 3 14 12 15 -2 16 -5 18 -5
~осип 14 -2 15 8 16 14 18 -12
~осит 16 3 18 -2
~оск> 12 2 14 -3 18 6
~ослу 9 -2 18 2
~оста 0 -3 4 2 7 -3 9 7 13 2 16 -2 18 3
~осто 7 2 9 -3 14 5 18 5
~ості 10 2 12 3 18 -2
~ось> 1 11 3 3 4 -2 6 2 9 -2 10 -5 11 -2 15 -2 16 2 17 -2
~ося> 0 -4 5 2 9 -6 13 2 18 13
~осі> 1 -2 2 -3 3 2 7 -2 9 2 18 4
~осів 6 -2 7 -2 14 7
~отве 2 -2 3 2 7 -2 17 2 18 4
~отел 11 15 18 -7
~оти> 7 -3 14 3
~ото> 1 -2 3 -2 7 3 16 5 17 -2 18 6
~отоп 0 -3 7 2 11 2 13 3
~отрі 4 3 7 2 9 -2 11 2 18 2
~оту> 9 -2 18 3
~отуа 6 -2 9 -2 14 8 18 3
~отік 7 3 9 6 14 -2 18 -3
~отім 6 2 15 2
~офар 14 15 18 -7
~офон 2 -5 15 12 18 -2
~охи> 9 -2 11 2 15 6 18 -2
~охил 6 -5 14 16 18 -5
~оча> 2 -3 3 -2 14 2 17 2 18 4
~очит 8 4 18 3
~очка 10 6 18 -3
~очі> 0 -3 1 16 9 -2 14 -9 15 -2 16 -4 17 19 18 -7
~ошко 6 -4 14 8
~ошто 15 5
~ошу> 0 -3 1 -2 7 -4 9 3 18 11
~ояк> 7 2 9 -2 11 5
~ояку 7 3 11 -2
~ояла 6 2 7 -2 13 2 18 2
~оясн 1 2 4 -2 7 -3 9 4 10 2 14 -2 18 3
~оять 14 -2 18 6
~оіде 9 -2 11 2
~оіжд 6 -2 7 -2 12 6 14 4 18 -2
~оіть 5 5 7 -4 9 4 14 17 16 -2 18 -15
~оіха 4 -5 14 -2 18 10
~пав> 2 -2 4 3 14 -2 15 2 18 3
~пада 2 -2 6 8 10 8 12 3 14 -2 16 -5 18 -4
~пала 1 2 9 -2 11 2 14 2
~пале 7 2 11 8 12 2 14 7 16 -2 17 -2 18 -9
~пали 0 -2 1 -3 3 4 7 -11 9 3 12 -2 14 8 16 6 18 2
~палю 11 6 18 -2
~панд 10 2
~пані 12 2 14 -2 18 5
~пара 5 -3 12 -9 14 3 16 -2 18 12
~парк 4 -4 7 9 9 -3 14 -3 15 -2 17 2
~паст 6 -3 14 5
~пах> 6 -10 9 5 14 -4 16 18 18 -3
~пахн 0 5 13 -2
~пає> 11 2
~пер> 9 2 10 -2 15 2 16 -2 18 3
~пере 2 2 3 -4 6 -2 7 2 9 -2 10 11 11 -3 15 -2 18 5
~пери 14 10 18 -7
~петч 9 8 11 -3 12 2 18 -2
~пець 6 2 13 3
~пила 14 2
~пиня 12 3
~писа 0 2 14 -3 18 6
~пись 2 -3 5 4 9 -2 17 2
~пита 3 2 10 4 14 -3 17 2
~пить 0 5 12 3 18 -2
~пишу 16 2 18 2
~пла> 11 3
~плав 7 8 9 -2 18 -3
~план 1 -15 5 2 8 -2 9 -2 12 -2 14 13 16 6 18 6
~плат 10 2
~плач 3 -3 9 -2 14 2 18 5
~плен 0 -3 7 -3 11 2 13 2 16 2
~плив 4 3 7 -2 9 2 14 -2 15 2 18 3
~плит 0 2 6 -4 9 -2 10 -2 14 16 16 -2 18 -4
~пнул 5 17 14 -2 18 -9
~поби 3 -11 4 -2 17 -5 18 20
~побі 1 -2 14 14 18 -7
~пова 12 4 15 -2
~пове 1 7 5 12 6 3 9 -2 11 -2 12 7 14 -3 15 4 16 -6 17 -2 18 -13
~повн 7 2 9 -4 16 9 18 -5
~пові 2 -2 5 2 9 4 13 -2 14 -3 16 -3 18 5
~пога 0 16 4 2 7 -2 9 6 11 -10 13 5 18 -8
~погр 3 5 14 2
~подо 18 3
~поді 0 -5 13 3 18 5
~поже 1 -6 12 -2 15 -2 16 8 18 7
~поза 6 3 12 2 14 -2 18 3
~пока 0 -3 2 -2 13 2 16 -3 17 2 18 4
~поле 4 3 9 -2 10 -2 18 2
~помо 0 -4 9 6 17 -3 18 7
~помі 9 -2 18 3
~попе 2 -2 3 2 9 2 10 4 11 -3 17 2 18 -2
~пору 9 -2 18 3
~поса 16 -8 18 10
~поси 3 3 14 -3 16 13 18 -2
~посл 9 -2 18 2
~пост 7 -3 9 7 12 3 18 -3
~потр 4 3 9 -2 11 2 14 2 16 -2 18 2
~поті 6 2 15 2
~пофа 14 15 18 -7
~похи 6 -5 14 16 18 -5
~почк 10 9 18 -4
~пошк 6 -4 14 8
~пошт 15 5
~пояс 1 2 4 -2 7 -3 9 4 10 2 14 -2 18 3
~прал 2 16 9 -2 10 -3 13 3 14 -2 18 -5
~прац 5 -2 7 -2 10 4 12 5 13 3 14 -4
~пред 7 2 9 5 14 -2 16 2
~приб 6 4 9 -2 16 9 18 -5
~прии 10 10 14 -3
~прин 6 2 9 -2 14 5 16 -2 18 4
~прип 4 -5 6 2 14 -2 16 2 18 4
~приє 0 -3 9 6 14 -3 16 7 18 -2
~про> 1 3 7 -7 9 11 14 -3 16 -2 18 3
~пров 1 8 6 3 7 -2 9 2 10 -2 18 -4
~прое 7 2 9 -3 14 4 16 2
~прож 7 2 15 5 18 3
~прок 4 15 14 -2
~прор 7 5 9 8 11 -4 14 4 18 -6
~прос 6 2 12 2 14 13 15 8 16 -4 18 -11
~прот 7 3 9 6 14 -2 18 -3
~проч 8 4 18 3
~прош 0 -3 1 -2 7 -4 9 3 18 11
~проі 4 -4 7 -2 9 -2 12 5 18 8
~птом 18 4
~пуст 5 7 9 -3 11 3 14 6 18 -5
~пято 5 -2 7 2 12 2 14 -2 15 4 18 2
~пів> 5 16 18 -9
~під> 1 10 6 3 7 34 9 -11 10 -2 14 -6 15 -2 16 -2 18 -16
~підв 1 -2 2 -2 7 -2 9 2 11 2 12 -3 13 -2 14 5 15 -3 16 3 18 7
~підл 14 9 16 2 18 -4
~підп 1 -3 10 -2 13 4 14 -3 16 3 18 2
~підт 9 2
~піді 7 -2 8 12 10 -2 15 -2
~пізн 14 2 16 -3 18 4
~післ 7 -9 14 12 16 2 18 3
~пішл 6 3
~пішо 1 2 6 2 10 -2 11 5 13 -3 14 -6 16 -2 18 9
~равм 7 -2 14 2 16 -6 17 3 18 5
~раді 11 3
~разд 3 3 14 3
~разо 0 3 12 -2 18 4
~разу 3 2 7 2 16 2
~разі 9 -4 11 3 16 2 18 2
~раио 7 2 9 -3 16 2 18 3
~рако 7 4 9 5 18 -5
~ралк 2 8 18 -3
~раль 2 9 10 -2 13 4 18 -3
~ран> 0 2 7 3 9 3 18 -3
~рана 7 -3 9 7
~ранк 3 -3 7 -2 9 3 11 -3 14 -2 17 16 18 -4
~ранн 2 -3 10 2 17 3
~ранц 9 2 12 -3 16 2 18 2
~рапт 18 4
~рати 5 3 6 6 7 5 14 -4 18 -2
~раху 0 -3 3 -2 7 -2 9 -2 14 2 18 11
~рацю 5 -2 7 -2 10 4 12 5 13 3 14 -4
~раше 18 6
~рашн 3 10 7 3 10 2 18 -8
~раща 2 -2 3 2 7 -2 17 2 18 4
~раін 0 -5 9 2 16 2 18 4
~рба> 14 4
~рвал 7 15 9 -6 14 -5
~рван 8 6 14 -3 16 -3
~рдит 12 -3 16 8 18 -3
~реаг 18 3
~реба 10 2 14 25 16 -10 18 -8
~рева 16 -7 18 10
~рево 3 2 6 2 14 9 16 -8 18 -2
~реві 0 2 18 2
~рего 3 -6 10 5 18 2
~редз 0 2 1 -3 3 -3 14 2 16 -3 18 8
~реди 3 2 5 8 6 2 18 -6
~редс 7 2 9 -3 16 2 18 3
~реду 0 4 2 2 9 7 14 -3 16 -3
~режи 0 -5 9 2 16 2 18 4
~рез> 4 -4 5 -3 9 5 10 -2 11 -2 13 2 17 4
~реи> 1 13 10 -3 11 6 12 -3 14 -5 17 -2
~рекр 0 2 7 4 9 -6
~рем> 4 3 14 -2 15 2 18 3
~ремо 6 -2 7 -7 9 4 12 2 14 14 17 6 18 -9
~рене 10 2
~рера 0 -3 3 -2 9 2 14 2 18 6
~реть 10 3
~реті 7 2 9 6 11 -2 18 3
~речі 7 8 9 -2 18 -3
~рея> 11 6 17 -2
~ржав 7 -8 9 13
~рибр 6 5 18 -2
~рив> 9 13 11 -3 14 -3 18 -5
~рива 7 4 8 -3 13 -2 14 3
~ригн 18 4
~ридо 1 19 7 4 9 -5 10 5 14 -3 16 -4 18 -9
~ризу 0 -5 9 2 16 2 18 4
~рии> 7 3
~рииш 10 10 14 -3
~рик> 10 12 12 -3 18 -5
~рики 14 -2 16 2 17 2
~рила 6 2 14 10 18 -7
~рили 1 2 4 -2 10 3 17 2 18 5
~рима 0 2 5 -2 6 7 8 5 9 -2 10 -2 12 -2 14 -7 15 -2 16 -2 17 8
~ринк 12 2 14 -2 18 5
~ринь 15 5
~риня 6 2 9 -2 14 5 16 -2 18 4
~рипа 4 -5 6 2 14 -2 16 2 18 4
~рити 0 2 7 3 9 -4
~рить 1 2 2 6 10 -4 13 10 15 -6
~ричи 0 -3 4 2 5 4 12 -2 17 3
~рищі 1 6 7 2 9 -2 10 -6
~риєм 0 -3 9 6 14 -3 16 7 18 -2
~рка> 1 -9 10 -2 13 14 14 11 15 -2 18 -4
~рков 4 -5 6 2 14 -2 16 2 18 4
~ркую 9 -2 11 2
~рмін 1 -3 3 -3 9 2 14 2 18 6
~рнен 1 2 2 -2 4 -2 10 3 17 2 18 5
~рнув 18 4
~роби 0 -3 3 -2 14 3 18 10
~робл 2 -5 14 -2 16 2 17 2 18 6
~робо 7 -2 14 2 18 3
~рово 1 8 2 2 7 -3 9 2 10 -3 14 2 18 -4
~рові 18 5
~рого 14 -3 16 3 18 5
~рогу 7 -2 9 2 10 13 14 -6 18 -3
~роди 2 6
~роек 7 2 9 -3 16 2 18 3
~рожа 6 -7 14 12
~рожи 7 2 15 5 18 3
~рожу 3 4 9 -2 14 5
~роз> 6 3 12 2 14 -2 18 3
~розб 6 -2 8 -3 10 2 16 8
~розв 7 2 9 -3 16 2 18 3
~розе 2 4 10 5 18 -2
~розп 7 -2 9 5 14 -2 15 2
~розу 0 -5 13 3 18 5
~розі 9 -2 14 5
~рок> 6 7 18 -3
~роки 4 14 9 2 14 -3 16 -2
~рокі 9 -2 10 -2 14 17 16 -2 18 -6
~ром> 10 2 14 6 16 2
~рома 1 5 16 -2 18 3
~рорв 7 10 14 -5
~рори 7 -4 9 3 11 -3 14 10 18 -4
~роси 6 3 9 2 12 3 14 12 15 -2 16 -3 18 -6
~рост 0 -3 4 2 9 -2 13 2 14 -3 15 15 18 -4
~росі 6 -2 7 -2 14 7
~роту 6 -2 9 -2 14 8 18 3
~роті 7 3 9 6 14 -2 18 -3
~рохи 9 -2 11 2 15 6 18 -2
~рочи 8 4 18 3
~рочн 6 -2 11 2 12 2 18 3
~рошу 0 -3 1 -2 7 -4 9 3 18 11
~рою> 6 3 12 2 14 -2 18 2
~роі> 4 3 14 -2 15 2 18 3
~роід 9 -2 11 2
~роіж 6 -2 7 -2 12 6 14 4 18 -2
~роіх 4 -5 14 -2 18 10
~рсі> 1 9 6 5 9 -2 12 2 14 -4 15 3 16 -6 18 -3
~ртал 18 5
~ртаю 4 2 13 3 16 -2 18 6
~ртир 0 4 3 3 8 7 9 2 10 -2 11 -6 14 -5 15 3
~руба 9 5
~руби 0 2 9 8 14 7 18 -8
~рубу 7 6 14 -4
~руги 18 5
~рудн 12 3 16 3
~руку 2 12 13 -6
~руль 6 4
~румо 2 3
~руть 6 2 7 -2 13 2 18 2
~руче 9 -2 18 3
~рхам 5 21 18 -11
~рху> 5 -2 7 4 12 3 16 -2 17 18 18 -14
~рце> 7 4 18 4
~рщик 3 -4 4 -2 12 2 18 9
~рыи> 6 3 9 -2 14 5
~рягл 5 2
~ряд> 3 -5 5 2 8 -2 12 -2 18 6
~рять 16 2 17 9 18 -5
~рях> 8 2 14 -4 15 19 18 -9
~ряча 7 2 9 5 14 -2 18 -2
~ряче 9 17 11 -3 14 -2 18 -5
~рячо 9 2 11 11 14 -2 18 -7
~рібн 4 2 7 2 9 -2 11 2 14 2 18 3
~рів> 3 -6 18 4
~рід> 4 -2 7 3 16 9 18 -2
~ріжк 14 -2 16 18 18 -7
~різа 6 -3 14 4 16 5 18 -2
~різк 0 -2 3 3 14 -2 16 3 18 4
~різь 0 -3 4 3 13 3 18 4
~ріин 6 -2 9 3 14 5 18 -2
~рік> 7 -4 9 -4 18 9
~ріла 1 2 10 5 13 -2 15 2 18 -2
~рісн 9 18 12 2 13 -3 18 -8
~річк 5 2 10 -6 18 8
~ріше 3 3 10 2 14 -2 17 2
~ріщи 2 -14 6 6 15 13
~рія> 7 4
~ріє> 1 10 6 -2 11 -2 13 4 14 14 16 -7 18 -7
~сад> 6 2 13 3 14 4 18 -2
~сади 16 -8 18 10
~саит 18 4
~сала 0 3 14 -3 18 3
~саме 1 -4 5 4 7 3 9 -4 10 -2 11 4 16 -2 17 -2 18 10
~само 3 -3 14 -2 16 -2 17 7 18 2
~сано 18 4
~сают 6 -4 14 -2 16 9
~свят 8 -2 17 2 18 4
~світ 1 4 9 -2 10 22 12 3 14 -7 15 -2 16 -2 18 -9
~селе 3 -2 10 2 14 -2 18 3
~сени 18 3
~сере 0 4 2 2 5 9 14 -3 16 -3
~серц 7 4 18 4
~силк 3 3 16 -2 18 4
~силь 3 -6 9 3 18 4
~симо 5 11 6 2 11 -3 12 2 14 6 15 -2 16 -5 17 -2 18 -8
~сипа 6 5 7 -12 9 4 14 10 18 -4
~сить 6 -9 7 -2 9 2 16 14 18 -2
~сифо 9 3
~ска> 0 -4 9 2 11 -2 14 7 18 2
~скар 4 3 14 -2 15 2 18 3
~скла 9 7 11 2 14 -4 16 5 18 -5
~скло 6 6 14 -2 16 4 18 -3
~скри 2 8 8 -2 12 3 14 6 15 -3 17 -3 18 -2
~скрі 0 -3 4 3 13 3 18 4
~сла> 2 -3 6 4 10 2
~слаб 9 4 18 -2
~слиз 14 -2 16 17 18 -7
~слов 6 10 7 3 9 -2 14 -3
~слуг 9 -2 18 2
~сля> 7 -9 14 12 16 2 18 3
~смер 12 -3 16 8 18 -3
~смор 4 -2 7 3 16 9 18 -2
~сміт 0 -2 1 9 4 -2 9 6 14 -2 16 12 18 -12
~сміх 6 2 15 2
~снен 1 2 4 -2 10 2 18 4
~сном 6 11 9 -2 14 7 18 -9
~снув 2 2 6 -2 14 -2 17 3 18 2
~снул 9 17 12 2 13 -3 18 -8
~сні> 2 6
~сніг 16 3
~соба 5 3 14 -2 17 15 18 -3
~солд 1 5 16 -2 18 3
~сонц 5 3 10 -6 18 8
~спет 9 8 11 -3 12 2 18 -2
~спла 9 -2 18 2
~спод 0 -4 13 2 18 8
~сроч 6 -2 11 2 12 2 18 3
~став 3 3 5 2 7 2 9 -3 10 -6 18 8
~стал 5 2 6 -2 7 -2 9 -5 17 2 18 8
~стан 0 -5 6 -2 9 -2 14 8
~стар 7 2
~стаю 0 -3 4 3 13 3 18 4
~ство 3 -6 18 4
~стві 15 2
~стел 2 -2 6 2 7 8 9 -3 14 15 18 -11
~сти> 6 -3 9 7 14 4 18 -2
~стиг 7 24 9 -2 14 -5 16 -2 18 -8
~стин 0 2 6 -2 7 -2 14 3 18 2
~стир 2 3 10 -2
~сто> 2 -3 7 2 9 -3 10 6 14 -2 16 2 18 2
~стов 6 -12 16 14
~стом 18 5
~стор 8 3 14 -2 16 2 18 2
~стоя 7 5 9 -3 11 2 14 4 16 -2 17 -2
~стоі 5 4 9 2 14 13 18 -6
~стра 1 -2 3 9 7 2 10 2 14 -3
~стри 2 3 10 -2 17 2 18 -2
~стро 9 2 10 -2 15 16 16 -2 18 -5
~стру 2 3
~стря 5 2
~сть> 1 20 2 2 10 -4 14 -5 18 -8
~стя> 1 -4 14 -2 16 8 18 4
~стіи 0 2 10 2 12 3 18 -2
~стік 4 4 17 -2
~стіл 12 3 16 -2 18 5
~стін 2 -2 5 -2 6 10 9 -2 10 -2 11 -2 14 9 15 -2 16 10 18 -14
~суди 3 -6 18 4
~судо 1 2 3 -3 18 2
~суль 9 -2 11 2 18 3
~сусі 1 10 3 -5 7 3 9 -4 12 -2 14 -4 16 -3 17 10 18 2
~сутн 9 13 11 -2 18 -4
~сфал 6 -3 14 7 18 -2
~сход 9 3 10 -3 12 2 16 9 18 -6
~счет 0 -3 13 3 18 2
~ська 6 2 7 -2 13 2 18 2
~сьмо 2 -3 5 4 9 -2 17 2
~сьог 4 2 13 2 16 -2 18 6
~сьом 9 6 11 -4 12 4
~сять 4 2
~сяць 9 8 10 3 18 -7
~сяця 7 -3 9 4
~сяял 14 -2 18 7
~сів> 6 -2 7 -2 14 7
~сід> 3 -11 17 2 18 11
~сіда 5 2 10 -6 18 8
~сіди 16 2 17 9 18 -3
~сідк 1 2 3 3 12 -2 16 -3 18 3
~сідн 1 2 16 -2 18 3
~сіді 1 13 7 4 9 -4 11 2 14 -4 17 6 18 -9
~сімі 11 3
~тава 5 3 10 -6 18 8
~тави 7 2 9 -3 16 2 18 4
~так> 7 -7 10 7 11 2 12 -3 14 9 15 -2
~тала 8 4 18 3
~тали 18 5
~тало 6 -2 9 -5 16 -2 17 2 18 11
~там> 1 4 2 -2 7 4 14 -2 18 2
~тами 3 -4 4 -2 12 2 18 9
~тан> 3 -2 7 30 14 -2 17 -2 18 -12
~танн 3 2 10 4 14 -3 17 2
~тано 0 -6 9 -2 13 2 14 2 18 2
~танц 0 -3 3 -2 13 3 14 3 18 5
~тані 6 -2 14 9 18 -2
~тар> 10 7 18 -4
~таре 1 -2 11 8 15 5 17 -2 18 -3
~тари 14 2
~тарі 7 2
~таю> 8 -2 17 2 18 4
~таюс 4 2 13 3 16 -2 18 6
~тают 0 -3 4 2 6 2 9 -2 13 2 14 -4 15 14 16 -2 18 -2
~твет 2 -2 3 2 7 -2 17 2 18 4
~тво> 3 -6 18 4
~тві> 15 2
~теж> 18 3
~теи> 6 6 12 5 16 -5
~тел> 11 15 18 -7
~теле 5 -2 6 2 12 2 14 -4 18 5
~теля 2 -3 6 4 14 12 18 -7
~телі 7 9 9 -3 14 -2 18 -3
~темн 5 2 10 -2 18 5
~тепе 9 2 10 -2 15 2 16 -2 18 3
~тепл 11 2 14 6 18 -3
~тер> 4 3 9 -2 10 -2 18 2
~терм 1 -3 3 -3 9 2 11 2 18 5
~тече 7 4 9 4 10 -2 13 3 18 -3
~тига 7 24 9 -2 14 -5 16 -2 18 -8
~тижд 1 -2 7 -2 9 9 11 11 14 -2 18 -7
~тии> 5 -2 12 6 16 3
~тила 9 8 18 -2
~тина 0 8 4 -3 11 -2 14 -3 18 2
~тинс 15 2
~тири 7 -4 9 5 14 -2 16 2 17 2 18 -3
~тиру 0 16 7 2 8 10 9 -4 11 -10 14 -5 18 -4
~тирч 2 3 10 -2
~тирі 0 -7 3 5 7 2 9 2 10 -2 11 -2 15 3 17 -2 18 5
~тиск 7 -2 9 5
~тися 0 2 6 -3 7 -4 9 3 14 5 16 -5 18 6
~тить 12 7 13 6 14 -2 18 -5
~тка> 6 -7 10 5 14 15 16 -2 18 -4
~тки> 2 2 9 7 16 2 18 -6
~тку> 7 2 9 -3 14 10 18 -5
~тла> 0 18 1 5 11 -10 18 -5
~тлен 2 2 10 3
~тло> 5 3 10 6 12 -2
~тня> 9 10 11 -2 18 -3
~тніх 4 2 17 -3 18 2
~тобу 14 2 16 -3 18 4
~товп 6 -12 16 14
~тоді 2 -2 14 -3 15 2 16 2 18 6
~ток> 6 2
~толо 18 5
~том> 8 -2 14 -2 17 2 18 7
~тома 18 5
~томо 5 -3 6 2 9 -2 11 2 14 3 18 2
~тому 5 -2 6 6 12 5 14 -3 15 4
~тонн 12 2 14 4 16 -5 18 4
~тону 16 3
~топл 0 -3 11 2 13 2 16 2
~тор> 10 -2 11 4 13 4
~тори 16 2 18 2
~торі 7 -6 9 -4 14 2 18 8
~тось 3 5 6 -3 12 2 14 4 16 -4 17 -2 18 8
~тояк 7 6 9 -2 11 2 17 -2
~тоят 14 -2 18 6
~тоі> 0 3 7 2 9 -3 14 -3 18 8
~тоіт 5 5 7 -4 9 4 14 17 16 -2 18 -15
~тра> 0 2 16 -3 18 7
~трав 7 -2 9 2 16 4 17 2 18 -2
~траш 3 9 7 2 10 3 14 -2
~треб 10 2 14 26 16 -10 18 -8
~трет 9 6 11 -2 14 -2 18 2
~три> 2 3 10 -2 18 5
~трив 7 2 9 -3 18 5
~трик 10 14 12 -3 18 -6
~трим 0 2 6 8 8 6 9 -2 12 -2 14 -3 16 -2
~трот 6 -2 9 -2 14 8 18 3
~трох 9 -2 11 2 15 6 18 -2
~труб 9 13 14 4 18 -8
~трум 2 3
~тряг 5 2
~тріб 4 3 7 2 9 -2 11 2 18 2
~тріс 9 17 12 2 13 -3 18 -8
~тріщ 2 -14 6 6 15 13
~ття> 16 13 18 -4
~ттєп 1 10 4 -2 18 -3
~туар 6 -2 9 -2 14 8 18 3
~тука 5 5 12 -2 14 -2 17 7 18 -3
~тут> 4 2 5 2 7 -2 16 -4 17 2 18 5
~тчер 9 8 11 -3 12 2 18 -2
~тчик 0 -3 1 -2 13 3 15 5
~тькі 14 2
~тьом 10 3
~ться 2 5 4 4 5 -2 6 3 12 3 14 2 15 4 16 -5 18 -15
~тягн 5 11 12 -6 13 6 18 -6
~тяжк 10 -2 13 10 15 2
~тям> 9 2 18 3
~тять 16 2
~тєпр 1 10 4 -2 18 -3
~тіи> 7 2 9 7 11 -3 18 -2
~тіин 0 2 10 2 12 3 18 -2
~тік> 7 5
~тіка 4 3 7 -2 9 8 13 -2 14 -2 17 -2 18 -2
~тіл> 12 3 16 -2 18 5
~тіло 2 2 6 -2 14 -2 17 3 18 2
~тім> 6 2 14 -2 18 4
~тіна 6 11 9 -2 10 -2 14 17 16 -4 17 -2 18 -9
~тіни 6 2 12 2 14 -7 16 18 18 -7
~уар> 6 -2 14 4
~уаро 14 7 18 -2
~уарі 11 2 16 -2 18 7
~уба> 9 5
~уби> 0 2 1 21 7 -2 9 7 15 -2 16 -2 17 -2 18 -14
~убу> 7 6 14 -4
~увал 9 -5 14 2 18 6
~уват 7 -2 9 6 14 5 16 -6 17 2
~увач 9 6 18 -2
~увся 2 2 6 3 13 2 14 -4 16 -2 18 8
~увім 0 -5 13 3 18 7
~уги> 9 -2 18 2
~угим 18 5
~уде> 14 -2
~уден 10 3
~удив 3 -6 18 4
~удин 6 3 7 -2 9 4 12 2 14 -2 15 -2 17 -2 18 4
~удом 1 2 3 -3 18 2
~удую 18 3
~удь> 0 -4 9 2 11 -2 18 6
~уже> 0 2 5 11 12 -5 14 -6 17 3 18 4
~уите 5 -3 6 2 12 2 14 6 18 -2
~укаю 4 3 9 -2 14 -3 15 2 17 8
~уку> 2 12 13 -6
~ула> 1 -3 5 2 9 12 10 -2 11 2 13 -3 16 -2 18 2
~уле> 1 2 4 -2 10 2 18 4
~ули> 5 3 7 -3 9 5 18 -2
~уло> 14 2
~ульг 2 -2 15 2 18 4
~ульк 6 4
~ульт 9 -2 11 2 18 3
~уляє 1 4 2 -2 7 5 14 10 16 -8 18 -2
~умен 14 2
~умив 9 3
~умом 2 3
~умін 0 -5 13 3 18 5
~унок 0 -3 3 -2 9 2 14 2 18 6
~уніт 7 4 9 5 18 -5
~упав 2 -2 15 2 18 4
~упил 14 2
~упин 3 4 14 -2 18 -2
~уран 9 2 12 -3 16 2 18 2
~урул 6 4
~уряд 3 -5 5 2 8 -2 12 -2 18 6
~усе> 5 2 7 5 9 -4 12 3
~усим 0 3 7 2 18 2
~усмі 6 2 15 2
~уся> 12 4 15 2
~усід 1 10 3 -5 7 3 9 -4 12 -2 14 -4 16 -3 17 10 18 2
~ути> 1 2 8 5 14 -2
~утня 9 10 11 -2 18 -3
~уть> 0 5 4 2 7 -7 9 19 10 -2 11 -6 12 -2 14 -2
~ухні 1 -3 5 2 10 -2 13 3 18 6
~учен 9 -2 18 3
~ущі> 16 -6 18 9
~ують 9 -3 14 2 18 6
~уємо 7 17 9 -3 16 -2 18 -4
~фаль 6 -3 14 7 18 -2
~фарб 14 17 18 -8
~фаса 6 -11 14 4 16 14 18 -3
~фом> 14 3
~фон> 2 -5 9 2 15 12 18 -3
~фонт 3 -2 7 30 14 -2 17 -2 18 -12
~фону 5 -2 6 2 12 2 14 -4 18 5
~форк 1 -10 13 12
~фото 1 -2 3 -2 7 3 16 5 17 -2 18 6
~фта> 5 29 10 6 12 -15 14 -4 16 -2 17 -2 18 -7
~фті> 1 2 5 4 10 -3 12 5 14 2 18 -2
~хами 5 21 18 -11
~хати 0 3 1 8 4 -6 9 2 14 -2 16 -4 18 7
~хаєт 4 3
~хвор 15 2
~хили 13 -2 14 14 18 -5
~хлоп 5 15 6 2 13 2 14 -3 18 -8
~хмар 4 3 9 -2 10 -2 18 2
~хне> 0 6 9 3 13 -3 16 -2 18 -2
~хнув 6 2 15 2
~хнул 1 2 18 -2
~хні> 1 -3 5 2 10 -2 13 3 18 6
~ховк 11 -2 13 5 14 -2 16 2
~хода 6 -2 7 4 9 -4 10 -3 12 2 14 2 16 12 18 -6
~ходи 6 -3 7 -7 9 9 10 2 12 6 14 -3 16 3 18 -3
~ходо 6 5 16 -4
~ходу 8 -2 10 2 14 4 18 5
~ходя 6 6 8 2 9 -2 12 5 14 7 16 -2 18 -9
~ході 7 -2 14 -2 16 -4 17 2 18 7
~холо 9 5 11 4 13 6 18 -5
~хоча 2 -3 3 -2 14 2 17 2 18 4
~хтар 10 8 18 -4
~хто> 8 10 9 -4 13 -2 14 -4 18 4
~хтос 3 5 6 -3 12 2 14 4 16 -4 17 -2 18 8
~хува 9 -5 14 2 18 6
~хуно 0 -3 3 -2 9 2 14 2 18 6
~хідн 8 7 9 -2 10 -2 14 4 16 -3 17 8 18 -4
~цегл 6 2 14 -4 16 4
~цює> 5 -2 7 -2 10 4 12 5 13 3 14 -4
~цяли 0 3 7 -2 14 2 16 -3 18 2
~ців> 0 2 14 -3 18 7
~ціни 0 -5 3 2 4 2 13 2 14 -3 16 2 18 8
~ція> 0 -3 11 2 15 -2 17 5 18 2
~ціі> 1 -14 3 -2 14 2 16 6 18 12
~чав> 6 2 15 2
~чала 6 2 14 -4 18 7
~час> 9 2
~част 0 2 2 -3 6 -2 7 -2 9 -2 10 6 12 5 14 2
~чать 17 9 18 -4
~чека 18 3
~чень 9 -2 18 3
~чере 4 -4 5 -3 9 5 10 -2 11 -2 13 2 17 4
~черу 9 2 12 -3 16 2 18 2
~чері 7 -2 9 2
~чик> 0 -3 1 -2 13 2 14 2 15 5
~чика 16 -8 18 10
~чику 16 3
~чили 0 -5 6 -2 9 8 11 -3 13 2 14 2 17 -2 18 8
~чиль 0 -2 9 -2 10 2 14 2 18 4
~чини 14 2 18 4
~чиня 5 -3 8 -2 10 -2 12 2 13 2 14 13 16 -3
~чист 7 -2 9 3 16 2
~чита 8 4 18 3
~чить 0 -2 2 2 5 3 7 -5 9 4 10 -3 12 -2 14 7 17 2 18 -5
~чка> 10 6 13 4 14 -2 18 -4
~чку> 5 3 10 -6 18 8
~чнии 7 -3 14 3
~чні> 4 2 9 3 14 -2
~чого 2 -5 14 -2 16 2 17 2 18 6
~чок> 9 4 14 -3 18 8
~чоло 9 2 12 -3
~чому 6 2 9 -2 11 3 14 -3 15 -2 18 7
~чора 17 3 18 -2
~чорн 1 30 14 -8 17 -2 18 -10
~чоі> 9 2 11 12 18 -7
~чути 1 2
~чуєм 9 -2 18 2
~чір> 1 4 2 -2 7 6 8 3 14 -3 15 -2
~шано 10 2 14 -2 16 5
~швид 4 -2 5 2 9 -4 18 12
~шене 3 3 10 2 14 -2 17 2
~шенн 7 -2 9 2 18 6
~шина 13 7 18 -2
~шини 0 -3 2 9 6 -4 13 -5 16 -2 17 5 18 4
~шипи 0 5
~шкан 0 2 12 3 14 -3 15 -2 18 7
~шкод 6 -4 9 8 14 7 18 -7
~школ 18 3
~шкір 6 3 12 2 14 -2 18 3
~шла> 6 3 9 -2 18 3
~шлан 7 5 9 -5
~шмат 16 3
~шно> 3 11 10 2 18 -8
~шов> 1 2 10 7 11 4 12 -2 13 -3 14 -7 16 -2 18 7
~шого 18 4
~шому 4 2 5 -3 12 3 17 -3 18 2
~шост 7 2 9 -3 14 -3 18 9
~штов 15 5
~шува 9 6 18 -2
~шука 4 3 14 -2 15 2 18 3
~шуть 16 2 18 2
~щали 2 -2 3 2 7 -2 17 2 18 4
~щаст 14 -2 18 7
~щики 3 -4 4 -2 12 2 18 9
~щиро 3 3 14 3
~щито 2 4 10 -2
~щить 1 -2 2 -14 6 3 15 19
~щодо 10 2
~щомі 9 -2 18 2
~щоно 0 -3 17 8 18 -2
~щось 1 16 10 -5 14 -2 16 8 18 -8
~ываю 0 -3 11 2 13 3
~ьгав 2 -2 15 2 18 4
~ька> 4 2 6 2 7 -2 13 3 18 4
~ьки> 6 4 14 -5 15 5
~ько> 9 6 14 -3 16 17 18 -10
~ьку> 2 6 5 -3 12 -8 14 3 16 -3 18 11
~ьків 14 2
~ьмов 2 -3 5 4 9 -2 17 2
~ьна> 9 -2 13 6 14 -2 16 -2 17 3 18 3
~ьнии 5 -2 6 2 12 2 14 -3 18 4
~ьник 0 -2 13 4 18 2
~ьно> 8 -2 14 2
~ьног 12 3 14 5 18 -3
~ьноі 2 11 13 -6
~ьні> 13 5 18 -2
~ього 4 2 7 -3 13 2 16 -2 18 4
~ьому 9 5 10 2 11 -3 18 -2
~ьств 3 -6 18 4
~ься> 2 5 4 4 5 -2 6 3 12 3 14 2 15 4 16 -5 18 -15
~ювал 14 -6 15 -2 16 23 18 -7
~юдеи 2 -2 4 2 9 2 11 -2 18 4
~юди> 6 4 9 -2 10 -3 12 7 14 6 18 -7
~юдин 3 8 4 2 18 -4
~южа> 7 -3 9 4
~юся> 4 2 13 3 16 -2 18 6
~ють> 0 -2 1 -2 2 -3 3 3 5 -2 6 -2 9 -3 11 -2 12 -2 15 -2 16 7 17 18 18 -9
~ютьс 8 -4 9 -3 10 -2 14 5 15 10 16 -3 17 -2 18 2
~ючил 0 -5 6 -2 9 8 11 -3 13 2 14 3 18 6
~ючит 11 2 14 14 18 -7
~юєть 11 5 12 3 18 -2
~яву> 0 3 14 -3 18 3
~яжко 15 2
~яку> 7 3 11 -2
~якую 3 2 5 -3 10 -2 16 -2 18 14
~ялас 6 2 7 -2 13 2 18 2
~яли> 0 2 7 -2 9 -2 15 -2 16 -4 17 2 18 10
~яма> 6 -4 14 13 18 -4
~ями> 7 -3 14 2 16 9 18 -7
~янці 18 3
~ясне 1 2 4 -2 10 2 18 4
~ясни 0 -3 7 -3 9 5 13 3
~ятом 5 -2 6 6 8 -3 9 -2 12 2 14 -3 15 3 16 -2 18 3
~ять> 1 15 5 -3 6 3 10 -3 12 4 13 -2 14 5 15 -3 17 -4 18 -10
~ятьс 9 3 17 9 18 -5
~яць> 9 8 10 3 18 -7
~яця> 7 -3 9 4
~яча> 7 2 9 5 14 -2 18 -2
~ячні 4 2 9 3 14 -2
~ячоі 9 2 11 12 18 -7
~яють 5 -3 8 -2 10 -2 12 2 13 2 14 -7 16 7 18 9
~яяли 14 -2 18 7
~яємо 1 4 2 -2 7 5 14 -2 16 2
~яєть 12 3 14 15 18 -9
~ємни 0 -3 9 6 14 -3 16 7 18 -2
~ємо> 1 3 2 -2 7 25 9 -3 10 -2 14 -4 15 -2 18 -5
~ємос 0 -5 9 -2 11 2 13 3 18 5
~єпро 1 10 4 -2 18 -3
~єтьс 0 2 2 8 4 6 6 5 8 5 10 2 13 -3 14 2 16 -3 17 -2 18 -18
~ібна 4 2 9 -2 11 4 14 2 18 3
~ібра 6 2 14 -2 18 3
~іває 0 -5 13 3 18 5
~івся 11 6 12 -2 14 -5 18 8
~ігти 6 2 13 3
~ідал 5 2 10 -6 15 2 16 -2 18 8
~ідає 9 2 13 -2 14 -2 15 5
~ідва 2 -2 7 -2 9 3 11 -2 14 9 15 -2 16 4 18 2
~ідві 11 6 12 -2 14 -5 18 8
~ідда 12 3 16 -2 18 5
~іде> 9 -2 11 2 12 5 14 -2
~ідем 14 2
~іди> 16 2 17 9 18 -3
~ідка 4 2 11 3
~ідки 1 3 3 3 16 -4 18 3
~ідкл 0 -5 6 -2 7 -2 9 2 11 -3 13 2 14 8 18 7
~ідкр 5 2 15 2
~ідло 14 9 16 2 18 -4
~ідни 8 5 10 -2
~ідно 7 -3 9 4 10 3 14 4 18 -3
~ідні 8 3 9 -2 14 6 16 -4 17 8 18 -2
~ідпа 0 -2 1 -3 10 -2 13 4 14 4 16 4
~ідпи 0 3 14 -3 18 3
~ідпо 2 -2 5 3 10 2 13 -2 14 -2 16 -2 18 4
~ідра 7 18 9 -2 14 -2 18 -7
~ідсу 9 13 11 -2 18 -4
~ідто 2 -2 15 2 18 4
~ідті 9 2
~ідчи 1 2 13 2 14 5 16 -2
~ідь> 4 2 5 2 9 2 14 -2
~іді> 2 -3 10 2 17 3
~ідів 1 13 7 4 9 -4 11 2 14 -4 17 6 18 -9
~ідіз 7 -2 8 12 10 -2 15 -2
~іждж 5 -2 6 -2 7 -2 12 12 14 3 18 -4
~ізат 6 -3 14 4 16 5 18 -2
~ізац 0 -3 7 4 9 5 15 -2 16 -3 17 5 18 -2
~ізд> 8 16 16 -2 18 -4
~ізду 4 2 10 -2 13 2 14 4 16 -3 18 4
~ізді 7 -2 14 13 16 5 18 -11
~ізко 0 -2 3 3 14 -2 16 3 18 4
~ізни 14 2 16 -3 18 4
~ізоч 14 -3 18 9
~ізь> 0 -3 4 3 13 3 18 4
~іино 6 -2 7 2 9 -2 12 3 14 5 18 -3
~іину 1 5 16 -2 18 3
~іись 6 2 7 -2 13 2 18 2
~ікає 4 3 7 -2 9 8 13 -2 14 -2 17 -2 18 -2
~ікна 1 11 16 -2 17 3 18 -6
~ікно 14 3 18 5
~іла> 0 4 1 -2 4 -2 10 5 11 -2 14 -2 15 7 18 -2
~ілас 1 2 13 -2 14 5 18 -2
~ілки 6 2 14 -8 16 10
~іло> 1 2 2 2 6 -2 14 -2 16 -2 17 3 18 2
~ільк 14 2
~ільн 5 -3 6 2 7 -2 8 -2 12 2 14 -3 16 -2 17 3 18 8
~іля> 0 3 3 3 8 -2 10 6 11 -2 12 -6 14 5 18 2
~ілян 18 2
~ілі> 5 -3 6 2 9 -2 11 2 14 3 18 2
~імен 4 2 13 3 16 -2 18 6
~імкн 0 -5 6 -2 11 4 13 2 14 3 18 6
~імна 7 9 8 -6 14 6 18 -2
~імі> 11 3
~іна> 0 -5 6 11 10 -2 11 -2 14 14 15 -2 16 -2 17 -2 18 -5
~інах 7 3
~іни> 0 -3 3 2 9 -2 10 -2 11 -2 14 5 15 -2 16 15 17 -2 18 -9
~інит 5 2 7 2 8 -2 9 2 10 2 11 -2 16 -2
~інка 4 4 17 -2
~іння 0 -5 13 3 14 2 18 4
~інов 1 -3 3 -3 9 2 14 2 18 6
~інсу 10 2
~іншо 18 4
~іні> 5 16 12 -5 16 -2 18 -4
~іоск 12 2 14 -3 18 6
~ірва 6 2 7 5 8 5 9 -5 14 -4 16 -2
~іржа 7 -8 9 13
~ірит 14 2
~ірка 18 5
~ірою 6 3 12 2 14 -2 18 3
~іскр 2 9 15 -8
~ісля 7 -9 14 12 16 2 18 3
~існу 9 18 12 2 13 -3 18 -8
~істо 9 -3 14 -2 16 4 18 4
~ість 1 20 2 2 10 -4 14 -5 18 -8
~ісяц 7 -3 9 11 10 3 18 -6
~ітаз 7 4 9 5 18 -5
~ітам 3 -4 4 -2 12 2 18 9
~ітаю 8 -2 17 2 18 4
~ітеи 6 6 16 -5 18 3
~ітер 4 3 9 -2 10 -2 18 2
~іти> 7 -2 10 2 11 -2 16 -6 17 4 18 11
~ітил 2 2 9 8 10 -3 18 -2
~ітла 1 6 18 -3
~ітле 2 2 10 3
~ітло 5 2 10 23 12 -2 14 -7 18 -5
~ітні 4 2 17 -3 18 2
~іття 16 16 18 -5
~іттє 1 10 4 -2 18 -3
~іть> 0 -4 1 -5 5 14 7 -4 8 -2 9 2 11 -2 12 -4 14 8 15 11 16 11 17 -3 18 -17
~ітям 18 3
~іфт> 5 -4 9 -2 10 -2 12 34 14 -3 15 -2 16 -2 18 -9
~іфта 5 29 10 6 12 -15 14 -4 16 -2 17 -2 18 -7
~іфті 1 2 5 4 10 -3 12 5 14 2 18 -2
~іхат 4 -5 14 -2 18 10
~іхну 6 2 15 2
~іхта 10 8 18 -4
~іхто 1 -3 9 -4 14 -2 16 2 18 8
~іцял 0 3 7 -2 14 2 16 -3 18 2
~ічил 0 -2 9 -2 10 2 14 2 18 4
~ічку 5 3 10 -6 18 8
~ічог 2 -5 14 -2 16 2 17 2 18 6
~іше> 18 4
~ішен 3 3 10 2 14 -2 17 2
~ішла 6 3
~ішов 1 2 6 2 10 -2 11 5 13 -3 14 -6 16 -2 18 9
~ішув 9 6 18 -2
~іщит 2 -14 6 4 15 14
`;
