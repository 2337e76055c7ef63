# The estimated cost of rules, which shows in the error for too much of it.

- name: costs
  spec:
    type: object
    properties:
      i: {type: integer}
      s: {type: string, maxLength: 100}
      long: {type: string}
      choice: {type: string, enum: [a, a-longer-one]}
      at: {type: string, format: date-time}
      port: {x-kubernetes-int-or-string: true}
      ints: {type: array, maxItems: 20, items: {type: integer}}
      texts: {type: array, maxItems: 10, items: {type: string, maxLength: 50}}
      many: {type: array, items: {type: object, required: [name], properties: {name: {type: string, maxLength: 10}}}}
      map: {type: object, maxProperties: 8, additionalProperties: {type: string, maxLength: 30}}
  costs:
    - self.i > 1 && self.i < 9
    - "has(self.s) ? self.s == 'abc' : self.i == 1"
    - self.s == self.long
    - self.s < self.choice
    - self.s + self.long != ''
    - self.long.matches('^[a-z]+$')
    - self.s.contains(self.choice)
    - self.s.lowerAscii().trim().substring(1) == self.s
    - self.s.replace('a', 'bcd').contains('e')
    - self.s.split('/').all(part, part.size() < 9)
    - self.s.split('/', 2).all(part, part == self.s)
    - self.texts.join(', ').contains('a')
    - self.s.findAll('a+').size() > self.s.indexOf('b')
    - "'%s'.format([self.s]) == self.s"
    - string(self.i) + self.s == self.s
    - string(self.i).contains('1')
    - bytes(self.s) == bytes(self.long)
    - self.at < timestamp('2030-01-01T00:00:00Z') + duration('1h')
    - "type(self.port) == string ? self.port.matches('%$') : self.port > 0"
    - self.i in self.ints && self.s in ['a', 'b'] && 'a' in self.map
    - self.ints.all(a, self.ints.exists_one(b, a == b))
    - self.ints.exists(a, a > 0) || self.ints.map(a, a * 2).filter(a, a > 2).size() > 0
    - self.texts.filter(a, a != '').all(a, a.contains('b'))
    - self.texts.map(a, a + 'b').all(a, a.contains('b'))
    - self.many.all(a, a.name != 'b')
    - self.many.all(a, self.many.exists(b, a.name == b.name))
    - self.map.all(key, key.matches('^a') && self.map[key].contains('b'))
    - self.map.all(key, value, value.contains(key))
    - self.texts[0].contains('a') && self.texts == self.texts
    - self.ints.isSorted() && self.ints.sum() > 0 && self.texts.max() == 'a'
    - sets.contains(self.ints, [1, 2]) && sets.equivalent(self.texts, self.texts)
    - "['a', 'bcdefghijklmnop'].all(a, self.s.contains(a))"
    - "{'a': 1}.all(key, key == self.s)"
    - self.?s.orValue('') == 'a' && self.?i.optMap(a, a + 1).hasValue()
    - isURL(self.s) && url(self.s).getHost() == 'a'
    - isIP(self.s) && cidr(self.s).containsIP(self.s) && cidr(self.s).containsCIDR(cidr(self.s)) && ip(self.s) == ip('::1')
    - isQuantity(self.s) && quantity(self.s).isLessThan(quantity('1Gi')) && quantity(self.s) == quantity('1')
    - "!format.dns1123Label().validate(self.s).hasValue()"
    - self == oldSelf
