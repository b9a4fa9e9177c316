-- Takes a batch of keys out of the loading server. Returns the next cursor, then lines for redis-cli that have their master run
-- growth.lua. ARGV: the cursor, and the digest of that script.
local cursor, growth = cjson.decode(ARGV[1]), ARGV[2]

local function quoted(key)
  return '"' .. key:gsub('[^%w:{}_-]', function(byte) return string.format('\\x%02x', byte:byte()) end) .. '"'
end

-- An element cannot be divided, so a piece can have any size.
local function largest_piece(key, kind)
  local large, largest = { key = key, partial = '' }, 0
  local function measure(command)
    local bytes = 0
    for _, word in ipairs(command) do bytes = bytes + #text(word) end
    largest = math.max(largest, bytes)
  end
  while next_piece[kind](large, measure) do end
  return largest
end

local count_of = { hash = 'hlen', set = 'scard', zset = 'zcard' }

local function question(keys)
  local names, sizes, largest = {}, {}, 0
  local function add(key, size) names[#names + 1], sizes[#sizes + 1] = quoted(key), size end
  for _, key in ipairs(keys) do
    local size = size_of(key)
    if size > large_bytes then
      local kind = redis.call('type', key).ok
      add(partial_name(key, cursor.slot), 0)
      -- A hash table that grows keeps its former buckets for a while.
      add(key, size + (count_of[kind] and 8 * redis.call(count_of[kind], key) or 0))
      largest = math.max(largest, largest_piece(key, kind))
    elseif size > 0 then
      add(key, size)
      largest = math.max(largest, size)
    end
    redis.call('del', key)
  end
  return table.concat({ 'evalsha_ro', growth, #names, table.concat(names, ' '), cursor.slot, largest, table.concat(sizes, ' ') }, ' ')
end

local lines, bytes = {}, 0
while bytes < 2 ^ 20 and cursor.slot <= cursor.last do
  local keys = redis.call('cluster', 'getkeysinslot', cursor.slot, 500)
  if #keys == 0 then
    cursor.slot = cursor.slot + 1
  else
    lines[#lines + 1] = question(keys)
    bytes = bytes + #lines[#lines]
  end
end
return { cursor.slot > cursor.last and 'done' or cjson.encode(cursor), table.concat(lines, '\n') }
