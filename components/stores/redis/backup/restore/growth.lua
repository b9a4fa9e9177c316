-- Runs on a master, and only reads: compares KEYS with their sizes in the backup. Returns a line for room.awk.
-- ARGV: their slot, the bytes of the largest command that will write them, then the size of each. Size 0 is for the partial
-- name of the next key: what an interrupted restore has left there is deleted together with that key.
local total, growth, shrinkage, replaced = 0, 0, 0, 0
for i, key in ipairs(KEYS) do
  local size = tonumber(ARGV[i + 2])
  replaced = replaced + size_of(key)
  if size > 0 then
    total = total + size
    growth = growth + math.max(0, size - replaced)
    shrinkage = shrinkage + math.max(0, replaced - size)
    replaced = 0
  end
end
-- Since Redis 7.4, Lua's garbage counts against maxmemory.
collectgarbage()
return table.concat({ 'keys', ARGV[1], ARGV[2], total, growth, shrinkage }, ' ')
